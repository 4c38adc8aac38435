"""Confluent's serializers for Python. Arguments: the URL, the login, and records as format=hex.

Prints the item of each given record, and then writes one record in each format.
"""
import json
import sys

from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory, timestamp_pb2  # noqa: F401

url, login, *records = sys.argv[1:]
client = SchemaRegistryClient({"url": url, "basic.auth.user.info": login})
with open("src/test/native/schemas.json", encoding="utf-8") as file:
    schemas = json.load(file)

pool = descriptor_pool.Default()
for descriptor in schemas["descriptors"]:
    pool.AddSerializedFile(json_format.ParseDict(descriptor, descriptor_pb2.FileDescriptorProto()).SerializeToString())
Order = message_factory.GetMessageClass(pool.FindMessageTypeByName("shop.Order"))
Line = message_factory.GetMessageClass(pool.FindMessageTypeByName("bank.Bill.Line"))

readers = {
    "avro": AvroDeserializer(client),
    "json": JSONDeserializer(None, schema_registry_client=client),
    "protobuf": ProtobufDeserializer(Order, schema_registry_client=client),
    "imports": ProtobufDeserializer(Line, schema_registry_client=client),
}
for record in records:
    form, text = record.split("=")
    value = readers[form](bytes.fromhex(text), SerializationContext(form, MessageField.VALUE))
    print("read", form, value["item"] if isinstance(value, dict) else value.item)

writers = {
    "avro": (AvroSerializer(client, json.dumps(schemas["avro"])), {"item": "python"}),
    "json": (JSONSerializer(json.dumps(schemas["json"]), client), {"item": "python"}),
    "protobuf": (ProtobufSerializer(Order, client), Order(item="python")),
    "imports": (ProtobufSerializer(Line, client), Line(item="python", order=Order(item="inner"))),
}
for form, (serializer, value) in writers.items():
    print("wrote", form + "=" + serializer(value, SerializationContext(form, MessageField.VALUE)).hex())
