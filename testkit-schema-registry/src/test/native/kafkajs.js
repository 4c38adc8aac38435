// The registry client of KafkaJS. The arguments and the output are those of client.py.
const { SchemaRegistry } = require('@kafkajs/confluent-schema-registry');
const schemas = require('./schemas.json');

const [host, login, ...records] = process.argv.slice(2);
const [username, password] = login.split(':');
const client = new SchemaRegistry({ host, auth: { username, password } });

async function main() {
  for (const [form, hex] of records.map(record => record.split('='))) {
    console.log('read', form, (await client.decode(Buffer.from(hex, 'hex'))).item);
  }
  for (const form of ['avro', 'json', 'protobuf']) {
    const schema = form === 'protobuf' ? schemas[form] : JSON.stringify(schemas[form]);
    const { id } = await client.register({ type: form.toUpperCase(), schema }, { subject: form + '-value' });
    console.log('wrote', form + '=' + (await client.encode(id, { item: 'kafkajs' })).toString('hex'));
  }
}

main();
