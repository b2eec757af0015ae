// Validates schemas/asyncapi.yaml, and the Avro schemas that it refers to, with AsyncAPI's own parser.
const { Parser, fromFile, DiagnosticSeverity } = require('@asyncapi/parser');
const { AvroSchemaParser } = require('@asyncapi/avro-schema-parser');

const parser = new Parser({ schemaParsers: [AvroSchemaParser()] });
fromFile(parser, 'schemas/asyncapi.yaml').parse().then(({ document, diagnostics }) => {
  const problems = diagnostics.filter(each => each.severity <= DiagnosticSeverity.Warning);
  problems.forEach(each => console.error(`${each.path.join('.')}: ${each.message}`));
  process.exitCode = document && problems.length === 0 ? 0 : 1;
});
