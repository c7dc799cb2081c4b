import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig } from "./command.fixture.ts";

test("commands that connect to a cluster apply the settings in --command-config", async () => {
  const rig = await CommandRig.start();
  rig.files.set("client.properties", "client.id=me\nreceive.buffer.bytes=5\n");
  assert.deepEqual(await rig.line("topic list --json --command-config client.properties"), {
    code: 0,
    out: "[]\n",
    err: "",
  });
  // The simulated network does not support TLS, so the error proves that the setting was applied.
  rig.files.set("tls.properties", "security.protocol=SSL\n");
  const { code, err } = await rig.line("topic list --command-config tls.properties");
  assert.equal(code, 1);
  assert.match(err, /the simulated network has no TLS/);
});

test("--bootstrap-server overrides bootstrap.servers in the config file", async () => {
  const rig = await CommandRig.start();
  rig.files.set("elsewhere", "bootstrap.servers=nobody:1,nobody:2\n");
  const list = "topic list --json --command-config elsewhere";
  assert.match((await rig.line(list)).err, /no bootstrap server responded \(nobody:1, nobody:2\)/);
  assert.equal((await rig.line(`${list} --bootstrap-server localhost:9092`)).out, "[]\n");
});

test("an invalid config file is rejected with all of its errors", async () => {
  const rig = await CommandRig.start();
  rig.files.set("bad", "bootstrap.server=a:1\nsecurity.protocol=SASL_SSL\nsasl.mechanism=SCRAM\n");
  const { code, err } = await rig.line("group list --command-config bad");
  assert.equal(code, 1);
  assert.match(err, /bad line 1: .*Did you mean bootstrap\.servers\?/);
  assert.match(err, /bad line 3: Invalid value SCRAM for configuration sasl\.mechanism/);
});
