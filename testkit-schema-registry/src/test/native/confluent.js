// Confluent's serializers for Node.js. The arguments and the output are those of client.py.
const registry = require('@confluentinc/schemaregistry');
const { create, createFileRegistry, fromJson } = require('@bufbuild/protobuf');
const { FileDescriptorSetSchema, file_google_protobuf_timestamp } = require('@bufbuild/protobuf/wkt');
const schemas = require('./schemas.json');

const [url, userInfo, ...records] = process.argv.slice(2);
const client = new registry.SchemaRegistryClient({ baseURLs: [url], basicAuthCredentials: { credentialsSource: 'USER_INFO', userInfo } });
const VALUE = registry.SerdeType.VALUE;

async function main() {
  const readers = { avro: registry.AvroDeserializer, json: registry.JsonDeserializer, protobuf: registry.ProtobufDeserializer, imports: registry.ProtobufDeserializer };
  for (const [form, hex] of records.map(record => record.split('='))) {
    console.log('read', form, (await new readers[form](client, VALUE, {}).deserialize(form, Buffer.from(hex, 'hex'))).item);
  }

  const write = async (form, serializer, value) => console.log('wrote', form + '=' + (await serializer.serialize(form, value)).toString('hex'));
  for (const [form, Serializer] of [['avro', registry.AvroSerializer], ['json', registry.JsonSerializer]]) {
    await client.register(form + '-value', { schemaType: form.toUpperCase(), schema: JSON.stringify(schemas[form]) });
    await write(form, new Serializer(client, VALUE, { useLatestVersion: true }), { item: 'node' });
  }
  const files = fromJson(FileDescriptorSetSchema, { file: schemas.descriptors });
  files.file.unshift(file_google_protobuf_timestamp.proto);
  const types = createFileRegistry(files);
  for (const [form, name] of [['protobuf', 'shop.Order'], ['imports', 'bank.Bill.Line']]) {
    const serializer = new registry.ProtobufSerializer(client, VALUE, { autoRegisterSchemas: true });
    serializer.registry.add(types.getMessage(name));
    await write(form, serializer, create(types.getMessage(name), { item: 'node' }));
  }
}

main();
