// Validates schemas/asyncapi.yaml, and the Avro schemas that it refers to, with AsyncAPI's own parsers.
const { readdirSync, readFileSync } = require('node:fs');
const { Parser, fromFile, DiagnosticSeverity } = require('@asyncapi/parser');
const { AvroSchemaParser } = require('@asyncapi/avro-schema-parser');

async function validate() {
  const avro = AvroSchemaParser();
  const { diagnostics } = await fromFile(new Parser({ schemaParsers: [avro] }), 'schemas/asyncapi.yaml').parse();
  const problems = diagnostics.filter(each => each.severity <= DiagnosticSeverity.Warning);
  // For version 3 of AsyncAPI, the parser resolves the payloads, but does not validate them.
  for (const file of readdirSync('schemas/complete')) {
    const data = JSON.parse(readFileSync(`schemas/complete/${file}`));
    problems.push(...await avro.validate({ data, path: [file] }));
  }
  problems.forEach(each => console.error(`${each.path.join('.')}: ${each.message}`));
  process.exitCode = problems.length === 0 ? 0 : 1;
}

validate();
