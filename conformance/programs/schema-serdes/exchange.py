"""Checks the records in the topics naru-FORMAT-FORM, and writes the same values to python-FORMAT-FORM.

Usage: exchange.py BOOTSTRAP_SERVERS REGISTRY_URL BUILD_DIRECTORY
"""
import sys
from datetime import date, datetime, timezone
from decimal import Decimal
from pathlib import Path

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka import schema_registry as sr
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.confluent.type import decimal_pb2
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory, timestamp_pb2
from grpc_tools import protoc

bootstrap, url, build = sys.argv[1:]


def compile_order():
    imports = descriptor_pb2.FileDescriptorSet()
    for module in (decimal_pb2, timestamp_pb2):
        module.DESCRIPTOR.CopyToProto(imports.file.add())
    Path(build, "imports").write_bytes(imports.SerializeToString())
    flags = [f"--descriptor_set_in={build}/imports", f"--descriptor_set_out={build}/order", "-I."]
    assert protoc.main(["protoc", *flags, "address.proto", "order.proto"]) == 0
    pool = descriptor_pool.Default()
    for file in descriptor_pb2.FileDescriptorSet.FromString(Path(build, "order").read_bytes()).file:
        pool.AddSerializedFile(file.SerializeToString())
    return message_factory.GetMessageClass(pool.FindMessageTypeByName("shop.Outer.Order"))


Order = compile_order()
shared = {"longs": [-(2**63), -(2**52) - 1, 0, 2**53 + 1, 2**63 - 1], "address": {"city": "서울"}}
at = datetime(2026, 1, 2, 3, 4, 5, 678000, timezone.utc)
registry = sr.SchemaRegistryClient({"url": url})
formats = {
    "avro": (
        {**shared, "price": Decimal("-12345678901234567890.0012"), "at": at, "day": date(1969, 12, 31)},
        lambda conf: AvroSerializer(registry, Path("order.avsc").read_text(), conf=conf),
        AvroDeserializer(registry),
    ),
    "json": (
        {**shared, "price": 19.99},
        lambda conf: JSONSerializer(Path("order.json").read_text(), registry, conf=conf),
        JSONDeserializer(None, schema_registry_client=registry),
    ),
    "protobuf": (
        Order(**shared, largest=2**64 - 1, price={"value": b"\xfb", "scale": 2}, at=at),
        lambda conf: ProtobufSerializer(Order, registry, conf),
        ProtobufDeserializer(Order, schema_registry_client=registry),
    ),
}
forms = {"prefix": sr.prefix_schema_id_serializer, "header": sr.header_schema_id_serializer}

producer = Producer({"bootstrap.servers": bootstrap})
consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": "python", "fetch.wait.max.ms": 10, "enable.auto.commit": False})
for name, (value, serializer, deserialize) in formats.items():
    for form, id_serializer in forms.items():
        consumer.assign([TopicPartition(f"naru-{name}-{form}", 0, 0)])
        record = consumer.poll(90)
        read = deserialize(record.value(), SerializationContext(record.topic(), MessageField.VALUE, record.headers()))
        assert read == value, f"{record.topic()}: {read}"
        context = SerializationContext(f"python-{name}-{form}", MessageField.VALUE, [])
        data = serializer({"schema.id.serializer": id_serializer})(value, context)
        producer.produce(context.topic, data, headers=context.headers)
assert producer.flush(90) == 0
consumer.close()
