import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig } from "../command.fixture.ts";

const withAcls = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "super.users": "User:ANONYMOUS",
};

test("acl allow creates the same ACLs as kafka-acls, and acl remove deletes them", async () => {
  const rig = await CommandRig.start(withAcls);
  const argLine = "alice --produce a* --consume a* --group g* --transactional-id t*";
  await rig.line(`acl allow ${argLine}`);
  const ours = await rig.line("acl list");
  assert.equal((await rig.line(`acl remove ${argLine}`)).out, ours.out);
  assert.equal((await rig.line(`acl remove ${argLine}`)).code, 1);
  const flags =
    "--bootstrap-server localhost:9092 --topic a --group g --transactional-id t --resource-pattern-type prefixed";
  await rig.kafkaTool(
    "kafka-acls",
    `${flags} --add --allow-principal User:alice --producer --consumer`,
  );
  assert.deepEqual(await rig.line("acl list"), ours);
  await rig.kafkaTool("kafka-acls", `${flags} --remove`, "y\nn\ny\n");
  assert.match(
    (await rig.line("acl list alice")).out,
    /HOST\nUser:alice +GROUP +g\* +ALLOW +READ +\*\n$/,
  );
});

test("acl check reports the deciding ACL and suggests a command that reverses the result", async () => {
  const rig = await CommandRig.start(withAcls);
  for (const answer of [
    /^No\.\n.*no ACL matches the resource/,
    /^Yes\.\n.*allowed by/,
    /^No\.\n.*denied by/,
    /^Yes\./,
  ]) {
    const { code, out } = await rig.line("acl check alice --produce orders");
    assert.match(out, answer);
    assert.equal(code, out.startsWith("Yes") ? 0 : 1);
    await rig.line(/To change it: naru (.*)/.exec(out)![1]!);
  }
});

test("acl deny denies one topic operation, and stores an IPv6 address in Java's format", async () => {
  const rig = await CommandRig.start(withAcls);
  const { out } = await rig.line("acl deny bob --consume orders --group g --host ::1");
  assert.match(out, /HOST\nUser:bob +TOPIC +orders +DENY +READ +0:0:0:0:0:0:0:1\n$/);
  assert.match(
    (await rig.line("acl deny bob --consume orders --host example.com")).err,
    /Host names are not supported/,
  );
  assert.match((await rig.line("acl allow bob --operation WRITE --group g")).err, /expected READ/);
  assert.match((await rig.line("acl allow bob --topic orders")).err, /Add --operation/);
});

test("acl check fails for a producer that is allowed WRITE but denied DESCRIBE", async () => {
  const rig = await CommandRig.start(withAcls);
  await rig.line("acl allow alice --produce orders");
  await rig.line("acl deny alice --operation DESCRIBE --topic orders");
  assert.match((await rig.line("acl check alice --produce orders")).out, /^No\..*DESCRIBE on/s);
});

test("a CIDR range requires metadata.version 32, and applies to acl check and acl list", async () => {
  const rig = await CommandRig.start(withAcls);
  const deny = "acl deny bob --consume orders --host 10.1.0.0/16";
  assert.match((await rig.line(deny)).err, /naru feature upgrade metadata\.version=32/);
  await rig.line("feature upgrade metadata.version=32");
  assert.equal((await rig.line(deny)).code, 0);
  await rig.kafkaTool(
    "kafka-acls",
    "--bootstrap-server localhost:9092 --add --allow-principal User:bob --allow-host 10.0.0.0/8 --operation Read --topic orders",
  );
  const check = (host: string) => rig.line(`acl check bob --consume orders --host ${host}`);
  assert.match((await check("10.2.0.1")).out, /^Yes.*--host 10\.0\.0\.0\/8/s);
  assert.match((await check("::ffff:10.1.0.1")).out, /^No.*denied by/s);
  assert.match((await check("11.0.0.1")).out, /^No.*no ACL allows/s);
  assert.match((await check("10.0.0.0/8")).err, /not a range/);
  assert.match((await rig.line("acl list --host 10.2.0.1")).out, /HOST\n.*10\.0\.0\.0\/8\n$/);
  assert.match((await rig.line(`${deny}0`)).err, /Invalid CIDR notation/);
  assert.equal((await rig.line(deny.replace("deny", "remove --deny"))).code, 0);
});
