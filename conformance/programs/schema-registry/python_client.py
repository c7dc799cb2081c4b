"""Uses confluent-kafka's registry client and serializers against the registry at argv[1]."""
import json
import sys

from confluent_kafka.schema_registry import Schema, SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.error import SchemaRegistryError
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.api.metric_pb2 import MetricDescriptor


def client():
    return SchemaRegistryClient({"url": sys.argv[1]})


def error_code(call):
    try:
        call()
    except SchemaRegistryError as error:
        return error.error_code


avro = json.dumps({"type": "record", "name": "R", "fields": [{"name": "n", "type": "long"}]})
json_schema = json.dumps({"title": "R", "type": "object"})
lookup = {"auto.register.schemas": False}
for conf in [
    {},
    lookup,
    {**lookup, "normalize.schemas": True},
    {**lookup, "use.latest.version": True},
    {"schema.id.serializer": header_schema_id_serializer},
]:
    for topic, value, serializer, deserializer in [
        ("avro", {"n": 2**63 - 1}, AvroSerializer(client(), avro, conf=conf), AvroDeserializer(client())),
        (
            "json",
            {"n": 1},
            JSONSerializer(json_schema, client(), conf=conf),
            JSONDeserializer(None, schema_registry_client=client()),
        ),
        (
            "protobuf",
            MetricDescriptor(name="m"),
            ProtobufSerializer(MetricDescriptor, client(), conf),
            ProtobufDeserializer(MetricDescriptor, {}, client()),
        ),
    ]:
        context = SerializationContext(topic, MessageField.VALUE, [])
        assert deserializer(serializer(value, context), context) == value, (topic, conf)
        assert client().get_versions(f"{topic}-value") == [1]

subject, other = "avro-value", Schema('"string"', "AVRO")
assert "google/api/label.proto" in client().get_subjects()
assert not client().test_compatibility(subject, other)
assert error_code(lambda: client().register_schema(subject, other)) == 40901
client().set_compatibility(subject, "NONE")
assert client().get_compatibility(subject) == "NONE"
schema_id = client().register_schema(subject, other)
assert client().get_latest_version(subject).schema_id == schema_id
assert client().delete_version(subject, 2) == 2
assert client().delete_subject(subject) == [1]
assert client().delete_subject(subject, permanent=True) == [1, 2]
assert error_code(lambda: client().get_schema(schema_id)) == 40403
