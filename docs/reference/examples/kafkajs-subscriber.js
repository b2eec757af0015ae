// Prints each record of Evenkeel's Avro topics as JSON, and waits for new ones:
//   npm install kafkajs @kafkajs/confluent-schema-registry
//   node kafkajs-subscriber.js BROKERS REGISTRY_URL TOPIC...
const { randomUUID } = require('node:crypto');
const { Kafka, logLevel } = require('kafkajs');
const { SchemaRegistry } = require('@kafkajs/confluent-schema-registry');

async function subscribe(brokers, registryUrl, ...topics) {
  const registry = new SchemaRegistry({ host: registryUrl });
  const kafka = new Kafka({ brokers: brokers.split(','), logLevel: logLevel.WARN });
  // KafkaJS reads only committed records by default. A new group reads from the beginning, and the role reader allows
  // groups that begin with "reader-".
  const consumer = kafka.consumer({ groupId: `reader-${randomUUID()}` });
  await consumer.subscribe({ topics, fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message }) => console.log(JSON.stringify(message.value && await registry.decode(message.value))),
  });
}

subscribe(...process.argv.slice(2));
