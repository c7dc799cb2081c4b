"""Writes and reads messages with protoc and Google's Protobuf runtime.

The input is a JSON array of jobs. Each has the text of a `schema`, a `message` name, and one of:

  seeds   For each seed, generates a value and returns it with its bytes (null if it is rejected).
  data    For each hexadecimal string, returns the value (null if it is rejected).

A value has the shape that Naru uses. {"$": [type, text]} is a bigint, a float or bytes.
The arguments are additional import directories.
"""
import json
import random
import re
import struct
import sys
import tempfile
from pathlib import Path

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory
from google.protobuf.descriptor import FieldDescriptor as Field
from google.protobuf.message import DecodeError
from google.protobuf.unknown_fields import UnknownFieldSet
from grpc_tools import protoc

DEPTH_MAX = 4
INVALID_RATE = 0.004
TEXTS = ["", "a", "__proto__", "900", "\ufeffgröße", "\0😀", "\b(", "long " * 30]
FLOATS = [0.0, -0.0, 1.5, 2.0**-149, float("inf"), float("-inf"), float("nan")]
INTEGER_RANGES = {
    Field.CPPTYPE_INT32: (-(2**31), 2**31),
    Field.CPPTYPE_UINT32: (0, 2**32),
    Field.CPPTYPE_INT64: (-(2**63), 2**63),
    Field.CPPTYPE_UINT64: (0, 2**64),
}


def compile_message(schema, name):
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, "job.proto").write_text(schema)
        roots = [directory, Path(protoc.__file__).parent / "_proto", *sys.argv[1:]]
        flags = [f"-I{root}" for root in roots] + ["--include_imports", f"-o{directory}/out"]
        assert protoc.main(["protoc", *flags, "job.proto"]) == 0, schema
        files = descriptor_pb2.FileDescriptorSet.FromString(Path(directory, "out").read_bytes()).file
    pool = descriptor_pool.DescriptorPool()
    for file in files:
        pool.Add(file)
    return message_factory.GetMessageClass(pool.FindMessageTypeByName(name))


def is_map(field):
    return field.message_type is not None and field.message_type.GetOptions().map_entry


def oneof_of(field):
    """The synthetic oneof of a proto3 optional field starts with an underscore."""
    oneof = field.containing_oneof
    return oneof if oneof and not oneof.name.startswith("_") else None


def put(value, field, item):
    camel = lambda name: re.sub(r"_+(.?)", lambda match: match[1].upper(), name)
    if oneof_of(field):
        value[camel(oneof_of(field).name)] = {"case": camel(field.name), "value": item}
    elif not field.is_repeated and field.message_type and field.message_type.file.name == "google/protobuf/wrappers.proto":
        inner = field.message_type.fields[0]
        value[camel(field.name)] = item.get("value", scalar_value(inner, inner.default_value))
    else:
        value[camel(field.name)] = item


def key_text(key):
    return json.dumps(key) if isinstance(key, int) else key


def scalar_value(field, item):
    if isinstance(item, bytes):
        # A proto2 string with invalid UTF-8 is returned as bytes.
        return {"$": ["bytes", item.hex()]} if field.type == Field.TYPE_BYTES else item.decode(errors="replace")
    if isinstance(item, float):
        return {"$": ["float", json.dumps(item)]}
    is_long = field.cpp_type in (Field.CPPTYPE_INT64, Field.CPPTYPE_UINT64)
    return {"$": ["bigint", str(item)]} if is_long and isinstance(item, int) else item


class Writing:
    """Builds a random value, and sets the same fields in a message."""

    def __init__(self, message, seed):
        self.random = random.Random(seed)
        self.is_rejected = False
        value = self.fill(message, 0)
        # SerializeToString can crash the interpreter while it reports a missing required field.
        data = message.SerializePartialToString(deterministic=True).hex()
        is_valid = message.IsInitialized() and not self.is_rejected
        self.result = {"value": value, "data": data if is_valid else None}

    def fill(self, message, depth):
        message.SetInParent()
        if message.DESCRIPTOR.full_name == "google.protobuf.Struct":
            value = {self.random.choice(TEXTS): self.random.choice([None, 1.5, "", [True, {"a": []}]])}
            message.update(value)
            return value
        value = {}
        chosen = [self.random.choice(oneof.fields) for oneof in message.DESCRIPTOR.oneofs]
        for field in message.DESCRIPTOR.fields:
            if field.containing_oneof and field not in chosen or field.message_type and depth == DEPTH_MAX:
                continue
            if self.random.random() < (0.98 if field.is_required else 0.75):
                put(value, field, self.fill_field(message, field, depth + 1))
        return value

    def fill_field(self, message, field, depth):
        target, count = getattr(message, field.name), self.random.randrange(3)
        if is_map(field):
            key_field, item = field.message_type.fields
            keys = sorted({self.valid_scalar(key_field) for _ in range(count)})
            if item.message_type:
                return {key_text(key): self.fill(target[key], depth) for key in keys}
            return {key_text(key): self.scalar(item, target.__setitem__, key) for key in keys}
        if field.is_repeated and field.message_type:
            return [self.fill(target.add(), depth) for _ in range(count)]
        if field.is_repeated:
            return [self.scalar(field, target.append) for _ in range(count)]
        return self.fill(target, depth) if field.message_type else self.scalar(field, setattr, message, field.name)

    def scalar(self, field, setter, *arguments):
        item = self.invalid_scalar(field) if self.random.random() < INVALID_RATE else self.valid_scalar(field)
        try:
            setter(*arguments, item)
        except (TypeError, ValueError):
            self.is_rejected = True
        return scalar_value(field, item)

    def invalid_scalar(self, field):
        if field.cpp_type in INTEGER_RANGES:
            start, end = INTEGER_RANGES[field.cpp_type]
            return self.random.choice([start - 1, end, 0.5, "text"])
        return 5 if field.type == Field.TYPE_STRING else "text"

    def valid_scalar(self, field):
        choice = self.random.choice
        if field.cpp_type in INTEGER_RANGES:
            start, end = INTEGER_RANGES[field.cpp_type]
            return choice([start, end - 1, self.random.randrange(start, end)]) >> choice([0, self.random.randrange(64)])
        if field.enum_type:
            return choice([value.number for value in field.enum_type.values] + [77] * (not field.enum_type.is_closed))
        if field.type in (Field.TYPE_FLOAT, Field.TYPE_DOUBLE):
            layout = struct.Struct("f" if field.type == Field.TYPE_FLOAT else "d")
            return choice([choice(FLOATS), 0.1, *layout.unpack(self.random.randbytes(layout.size))])
        if field.type == Field.TYPE_BYTES:
            return self.random.randbytes(choice([0, 1, 4, 130]))
        return choice(TEXTS if field.type == Field.TYPE_STRING else [False, True])


class Reading:
    """Parses a message, and flags data that a documented difference applies to."""

    def __init__(self, message, data):
        self.result = {"value": None}
        try:
            message.ParseFromString(bytes.fromhex(data))
            self.result["value"] = self.value(message)
        except DecodeError:
            pass
        except UnicodeDecodeError:
            self.result["difference"] = "invalid UTF-8 in a proto2 map key"

    def value(self, message):
        descriptor = message.DESCRIPTOR
        for unknown in UnknownFieldSet(message):
            self.note_difference(descriptor.fields_by_number.get(unknown.field_number), unknown)
        if descriptor.full_name == "google.protobuf.Struct":
            return {key: self.json_value(item) for key, item in message.fields.items()}
        value = {"$typeName": descriptor.full_name}
        for field in descriptor.fields:
            item = getattr(message, field.name)
            if is_map(field):
                put(value, field, {key_text(key): self.item(field.message_type.fields[1], item[key]) for key in item})
            elif field.is_repeated:
                put(value, field, [self.item(field, each) for each in item])
            elif not field.has_presence or message.HasField(field.name):
                put(value, field, self.item(field, item))
        return value

    def json_value(self, value):
        kind = value.WhichOneof("kind")
        if kind == "list_value":
            return [self.json_value(item) for item in value.list_value.values]
        if kind in (None, "null_value"):
            return None
        return self.item(value.DESCRIPTOR.fields_by_name[kind], getattr(value, kind))

    def item(self, field, item):
        return self.value(item) if field.message_type else scalar_value(field, item)

    def note_difference(self, field, unknown):
        if field is None or not field.is_repeated:
            return
        if is_map(field) and isinstance(unknown.data, bytes):
            entry = message_factory.GetMessageClass(field.message_type).FromString(unknown.data)
            if any(each.field_number > 2 for each in UnknownFieldSet(entry)):
                self.result["difference"] = "a map entry with an additional field"
            field = field.message_type.fields[1]
        if field.enum_type and field.enum_type.is_closed:
            self.result["difference"] = "an undeclared value of a closed enum in a list or map"


def run(job):
    create = compile_message(job["schema"], job["message"])
    if "seeds" in job:
        return [Writing(create(), seed).result for seed in job["seeds"]]
    return [Reading(create(), data).result for data in job["data"]]


print(json.dumps([run(job) for job in json.load(sys.stdin)]))
