"""Compiles .proto files with protoc, and compares descriptors.

compile DIRECTORY   prints each file's name, text and base64 descriptor, imports first
compare             reads [name, expected, actual] triples, and fails if descriptors differ
"""
import base64
import difflib
import json
import sys
import tempfile
from pathlib import Path

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory
from grpc_tools import protoc

if sys.argv[1] == "compile":
    roots = [Path(sys.argv[2]), Path(protoc.__file__).parent / "_proto"]
    paths = {str(path.relative_to(root)): path for root in roots for path in root.rglob("*.proto")}
    with tempfile.NamedTemporaryFile() as out:
        flags = [f"-I{root}" for root in roots] + ["--retain_options", f"-o{out.name}"]
        assert protoc.main(["protoc", *flags, *sorted(paths)]) == 0
        files = descriptor_pb2.FileDescriptorSet.FromString(out.read()).file
    encode = lambda file: base64.b64encode(file.SerializeToString()).decode()
    print(json.dumps([{"name": f.name, "text": paths[f.name].read_text(), "descriptor": encode(f)} for f in files]))
else:
    triples = json.load(sys.stdin)
    # The pool decodes custom options, whose bytes may differ in order.
    pool = descriptor_pool.DescriptorPool()
    for _, expected, _ in triples:
        pool.AddSerializedFile(base64.b64decode(expected))
    File = message_factory.GetMessageClass(pool.FindMessageTypeByName("google.protobuf.FileDescriptorProto"))

    def sort_fields(messages):
        """The registry prints oneof fields last, and lists map entries last."""
        for message in messages:
            message.field.sort(key=lambda field: field.number)
            message.nested_type.sort(key=lambda nested: nested.name if nested.options.map_entry else "")
            sort_fields(message.nested_type)

    def lines(encoded):
        file = File.FromString(base64.b64decode(encoded))
        file.ClearField("name")
        sort_fields(file.message_type)
        return str(file).splitlines()

    differences = [
        line
        for name, expected, actual in triples
        for line in difflib.unified_diff(lines(expected), lines(actual), name)
    ]
    sys.exit("\n".join(differences) or None)
