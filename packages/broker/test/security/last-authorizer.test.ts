import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker, startController, type BrokerOptions } from "@naru/broker";
import { Kafka } from "@naru/client";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import { replaceFile } from "../../src/log/checkpoint-file.ts";
import { loggerInto } from "../crash-guarantees.ts";

type Config = NonNullable<BrokerOptions["config"]>;

const KEY = "authorizer.class.name";
const REJECTED = /\/data was last used with an authorizer.*--set authorizer.class.name= /;
const NOT_JOINED = /this new broker has no authorizer/;
const secured = {
  [KEY]: "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "super.users": "User:ANONYMOUS",
};
const brokerOnly = {
  "process.roles": "broker",
  "controller.quorum.bootstrap.servers": "localhost:9093",
};
const authenticating = {
  listeners: "PLAINTEXT://localhost:9092,SASL_PLAINTEXT://localhost:9094",
  "sasl.enabled.mechanisms": "SCRAM-SHA-256",
};
const acl = {
  resourceType: "topic",
  resourceName: "a",
  patternType: "literal",
  principal: "User:a",
  host: "*",
  operation: "read",
  permissionType: "allow",
} as const;
const roles = ["single node", "controller", "broker-only node"] as const;

/** Returns a function that starts and stops a node in /data, with a controller if it needs one. */
async function nodeOf(
  runtime: SimulatedRuntime,
  role: (typeof roles)[number],
  controllerConfig: Config = {},
): Promise<(config?: Config) => Promise<void>> {
  const isBrokerOnly = role === "broker-only node";
  if (isBrokerOnly)
    await runtime.run(startController({ runtime, config: { "node.id": 9, ...controllerConfig } }));

  const start = role === "controller" ? startController : startBroker;
  return (own = {}) =>
    runtime.run(async () => {
      const config = { ...(isBrokerOnly && brokerOnly), ...own };
      await using _node = await start({ runtime, dataDir: "/data", config });
      await runtime.clock.after(1_000);
    });
}

for (const role of roles) {
  test(`a ${role} that had an authorizer starts without one only if the key is set to empty`, async () => {
    const runtime = simulatedRuntime({ seed: 1 });
    const start = await nodeOf(runtime, role);
    await start();
    await start(secured);

    const files = runtime.disk.list("/data");
    await assert.rejects(start(), REJECTED);
    assert.deepEqual(runtime.disk.list("/data"), files);
    await assert.rejects(start(), REJECTED);

    await start({ [KEY]: "" });
    await start();
    await start(secured);
    await assert.rejects(start(), REJECTED);
  });

  test(`the directory of a ${role} is protected if it has only the controller's settings`, async () => {
    const runtime = simulatedRuntime({ seed: 1 });
    const start = await nodeOf(runtime, role, secured);
    await start(secured);
    await runtime.run(runtime.disk.unlink("/data/naru-authorizer"));

    await assert.rejects(start(), REJECTED);
    await start({ [KEY]: "" });
    await start();
  });
}

test("a broker that never had an authorizer restarts under a controller that has one, and warns about ACLs", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  await nodeOf(runtime, "broker-only node", secured);
  const lines: string[] = [];
  const options = { runtime, dataDir: "/data", config: brokerOnly, logger: loggerInto(lines) };

  await runtime.run(async () => {
    const broker = await startBroker(options);
    await using kafka = new Kafka({ ...broker.clientOptions(), runtime });
    await kafka.admin().createAcls([acl]);
    await broker.close();
    await (await startBroker(options)).close();
  });
  assert.match(lines.join(), /contains ACLs, but this node has no authorizer/);
});

test("a new broker joins a controller that has an authorizer only if it sets the key", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const start = await nodeOf(runtime, "broker-only node", secured);

  // The cluster has no ACLs yet.
  await assert.rejects(start(authenticating), NOT_JOINED);
  assert.equal(runtime.disk.stat("/data"), undefined);

  await start({ ...authenticating, [KEY]: "" });
  await start(authenticating);
});

test("a new broker needs an authorizer for the cluster's ACLs, unless the controller has none", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const controllerWith = (config: Config) =>
    startController({ runtime, dataDir: "/controller", config: { "node.id": 9, ...config } });
  const newBroker = () =>
    startBroker({ runtime, dataDir: "/new", config: { ...brokerOnly, "node.id": 2 } });

  await runtime.run(async () => {
    {
      await using _controller = await controllerWith(secured);
      await using first = await startBroker({ runtime, config: { ...brokerOnly, ...secured } });
      await using kafka = new Kafka({ ...first.clientOptions(), runtime });
      await kafka.admin().createAcls([acl]);
      await first.close();

      await assert.rejects(newBroker(), NOT_JOINED);
    }
    await using _controller = await controllerWith({ [KEY]: "" });
    await (await newBroker()).close();
  });
});

test("an empty authorizer that a restored controller inherited does not disable the check", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const start = await nodeOf(runtime, "controller");
  await start(secured);
  const inherited = Buffer.from(JSON.stringify({ [KEY]: "" }));
  await runtime.run(replaceFile(runtime.disk, "/data/naru-inherited-settings.json", inherited));

  await assert.rejects(start(), REJECTED);
});

test("a damaged file of controller settings does not prevent a start", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const start = await nodeOf(runtime, "single node");
  await start();
  await runtime.run(
    replaceFile(runtime.disk, "/data/naru-controller-settings.json", Buffer.alloc(9)),
  );

  await start();
});

test("a broker that has users but neither SCRAM nor an authorizer logs a warning", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const lines: string[] = [];
  const options = { runtime, dataDir: "/data", logger: loggerInto(lines) };
  const isWarned = () => lines.some((line) => line.includes("has SCRAM users"));

  await runtime.run(async () => {
    await using broker = await startBroker(options);
    await using kafka = new Kafka({ ...broker.clientOptions(), runtime });
    const user = { user: "ana", mechanism: "SCRAM-SHA-256", password: "secret" } as const;
    await kafka.admin().alterUserScramCredentials([user]);
  });
  assert.equal(isWarned(), false);

  await runtime.run(async () => (await startBroker(options)).close());
  assert.equal(isWarned(), true);
});
