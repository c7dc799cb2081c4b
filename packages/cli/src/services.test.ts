// The cross-check must not affect these clusters. test/stale-broker.test.ts has a stale broker.
import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig } from "./command.fixture.ts";

test("a command works with a controller as its bootstrap server", async () => {
  const rig = await CommandRig.startCluster("ab");

  const { code, out, err } = await rig.line("feature describe --bootstrap-server localhost:9093");

  assert.equal(code, 0, err);
  assert.match(out, /metadata\.version/);
});

test("a command does not wait for the unreachable address that a sole broker advertises", async () => {
  const rig = await CommandRig.start({ "advertised.listeners": "PLAINTEXT://hidden:9092" });
  rig.sim.links.unplug("hidden");
  const startMs = rig.sim.clock.monotonicMs();

  assert.equal((await rig.line("topic list")).code, 0);
  assert.ok(rig.sim.clock.monotonicMs() - startMs < 100);
});

test("a command fails at once if no broker is running", async () => {
  const rig = await CommandRig.start();
  const startMs = rig.sim.clock.monotonicMs();

  const { code, err } = await rig.line("topic list --bootstrap-server localhost:1");

  assert.equal(code, 1);
  assert.match(err, /^naru: no bootstrap server responded/);
  assert.ok(rig.sim.clock.monotonicMs() - startMs < 100);
});

test("the cross-check needs no ACL", async () => {
  const rig = await CommandRig.start({
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  });

  assert.deepEqual(await rig.line("topic list --json"), { code: 0, out: "[]\n", err: "" });
  assert.equal((await rig.line("topic create t")).code, 1);
});
