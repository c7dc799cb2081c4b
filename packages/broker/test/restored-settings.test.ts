import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker, startController, type ControllerOptions } from "@naru/broker";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { loggerInto } from "./crash-guarantees.ts";

const COPY = "/broker/naru-controller-settings.json";
const authorizing = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "allow.everyone.if.no.acl.found": true,
  "super.users": "User:boss",
};

/** Starts a cluster whose controller has `config`, and stops that controller. */
async function loseController(config: Record<string, string | number | boolean>) {
  const runtime = simulatedRuntime({ seed: 1 });
  const lines: string[] = [];
  const start = (options: ControllerOptions = {}) =>
    runtime.run(async () => {
      const own = { "node.id": 100, ...options.config };
      const logger = loggerInto(lines);
      const controller = await startController({
        runtime,
        logger,
        dataDir: "/new",
        ...options,
        config: own,
      });
      await runtime.clock.after(1_000);
      return () => runtime.run(controller.close());
    });
  // The broker first follows a controller with other settings.
  const stopFirst = await start({ dataDir: "/old" });
  const remote = {
    "process.roles": "broker",
    "controller.quorum.bootstrap.servers": "localhost:9093",
  };
  const broker = await runtime.run(startBroker({ runtime, dataDir: "/broker", config: remote }));
  await stopFirst();
  const stop = await start({
    dataDir: "/old",
    config: { ...config, "default.replication.factor": 1 },
  });
  const admin = new Kafka({ ...broker.clientOptions(), runtime, logger: silentLogger }).admin();
  await runtime.run(admin.createTopic({ name: "orders" }));
  if ("authorizer.class.name" in config) {
    const topic = {
      resourceType: "topic",
      resourceName: "orders",
      patternType: "literal",
    } as const;
    const rule = {
      principal: "User:*",
      host: "*",
      operation: "read",
      permissionType: "allow",
    } as const;
    await runtime.run(admin.createAcls([{ ...topic, ...rule }]));
  }
  await stop();
  const restore = (options?: ControllerOptions) => start({ restoreFrom: ["/broker"], ...options });
  return { runtime, lines, admin, start, restore };
}

test("a restored controller enforces ACLs, even after a restart", async () => {
  const { runtime, lines, admin, start, restore } = await loseController(authorizing);
  for (const begin of [restore, start]) {
    const stop = await begin();
    const change = { type: "topic", name: "orders", set: { "retention.ms": "1" } } as const;
    await assert.rejects(runtime.run(admin.incrementalAlterConfigs([change])), {
      code: "TOPIC_AUTHORIZATION_FAILED",
    });
    await stop();
  }
  assert.match(lines.join(), /Carried over .* super.users=User:boss/);
});

test("a restored controller keeps the topic defaults that its own settings do not override", async () => {
  const { runtime, admin, restore } = await loseController({
    "num.partitions": 4,
    "delete.topic.enable": false,
  });
  await restore({ config: { "delete.topic.enable": true } });
  await runtime.run(admin.deleteTopic("orders"));
  await runtime.run(admin.createTopic({ name: "later" }));
  assert.equal((await runtime.run(admin.describeTopic("later"))).partitions.length, 4);
});

test("a restore that would not enforce ACLs requires --allow-no-authorizer, and every start logs a warning", async () => {
  const { runtime, lines, start, restore } = await loseController(authorizing);
  await runtime.run(runtime.disk.unlink(COPY));
  await assert.rejects(restore(), /contains ACLs.*--allow-no-authorizer/);
  assert.deepEqual(runtime.disk.list("/new"), []);
  const stop = await restore({ allowNoAuthorizer: true });
  await stop();
  await start();
  assert.equal(lines.filter((line) => line.includes("contains ACLs")).length, 2);
});

test("a restore without the controller settings file logs a warning, even if there are no ACLs", async () => {
  const { runtime, lines, restore } = await loseController({});
  await runtime.run(runtime.disk.unlink(COPY));
  await restore();
  assert.match(
    lines.join(),
    /authorizer.class.name, super.users, default.replication.factor or min.insync.replicas/,
  );
});

for (const text of ["", "null", "7", "[]", '{"super.user": "User:boss"}']) {
  test(`a settings file with '${text}' fails the restore`, async () => {
    const { runtime, restore } = await loseController({});
    const file = runtime.disk.open(COPY, { mode: "existing" });
    file.truncate(0);
    file.append([Buffer.from(text)]);
    await assert.rejects(restore(), /is not a JSON object of controller settings/);
  });
}
