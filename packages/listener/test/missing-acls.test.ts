// Goal: a listener that lacks an ACL reports it, loses no record, and resumes when it is granted.
// Method: a broker with ACLs in virtual time. The cases come from problems reported with Spring
// Kafka, Redpanda and librdkafka.
import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, topic, type AclBinding, type Kafka } from "@naru/client";
import { KafkaListeners } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { sample } from "@naru/harness/test-size";

const everybody = { patternType: "literal", principal: "User:*", host: "*" } as const;
const rights = [
  ["read", "topic", "t"],
  ["all", "topic", "t"],
  ["read", "group", "g"],
  ["write", "topic", "t-retry"],
] as const;

const protocols = {
  classic: { consumer: { groupProtocol: "classic" } },
  consumer: { consumer: { groupProtocol: "consumer" } },
  share: { groupType: "share" },
} as const;

for (const [groupProtocol, protocolOptions] of Object.entries(protocols)) {
  for (const [operation, resourceType, resourceName] of sample(rights)) {
    const denial: AclBinding = {
      ...everybody,
      operation,
      resourceType,
      resourceName,
      permissionType: "deny",
    };
    const right = `${operation} on ${resourceType} ${resourceName}`;

    test(`a listener recovers from two minutes without ${right}, protocol ${groupProtocol}`, () =>
      withAcls(async ({ kafka, listeners, log }) => {
        const { clock } = kafka.runtime;
        const done = new Set<string>();
        const options = {
          groupId: "g",
          ...protocolOptions,
          retryableTopic: { attempts: 2 },
        };
        listeners.listen("t", options, async (message, { attempt }) => {
          await clock.after(1_000);
          if (attempt === 1) throw new Error("the first try fails");
          done.add(message);
        });
        await listeners.start();
        await kafka.producer().send({ topic: "t", value: "before" });
        await kafka.admin().createAcls([denial]);
        await clock.after(120_000);
        assert.match(log.join("\n"), /AUTHORIZATION_FAILED/);
        assert.ok(log.length < 30, log.join("\n"));
        await kafka.admin().deleteAcls([denial]);
        await kafka.producer().send({ topic: "t", value: "after" });
        await clock.after(60_000);
        assert.deepEqual(done, new Set(["before", "after"]));
      }));

    if (operation === "write") continue;
    test(`a listener without ${right} does not start, protocol ${groupProtocol}`, () =>
      withAcls(async ({ kafka, listeners }) => {
        await kafka.admin().createAcls([denial]);
        listeners.listen("t", { groupId: "g", ...protocolOptions }, () => {});
        const started = Promise.race([listeners.start(), kafka.runtime.clock.after(30_000)]);
        await assert.rejects(started, {
          code: `${resourceType.toUpperCase()}_AUTHORIZATION_FAILED`,
        });
      }));
  }
}

/** Runs `during` while all resources of a type are denied. */
async function whileDenied(
  kafka: Kafka,
  resourceType: "topic" | "group",
  during: () => Promise<unknown>,
) {
  const denial = {
    ...everybody,
    resourceType,
    resourceName: "*",
    operation: "all",
    permissionType: "deny",
  } as const;
  await kafka.admin().createAcls([denial]);
  await during();
  await kafka.runtime.clock.after(4_000);
  await kafka.admin().deleteAcls([denial]);
}

test("listeners that were denied their topics start at the next attempt", () =>
  withAcls(async ({ kafka, listeners }) => {
    for (const name of ["a", "b", "c"]) listeners.listen(name, { groupId: name }, () => {});
    await whileDenied(kafka, "topic", () => assert.rejects(listeners.start()));
    await listeners.start();
  }));

test("sends that were denied their topics succeed at the next attempt, with any serde", () =>
  withAcls(async ({ kafka }) => {
    const value = { ...serdes.string, serialize: async (text: string) => Buffer.from(text) };
    const producer = kafka.producer();
    const send = () => [
      ...["a", "b"].map((name) => producer.send({ topic: name, value: "v" })),
      producer.send({ topic: topic("c", { value }), value: "v" }),
    ];

    const denied = { code: "TOPIC_AUTHORIZATION_FAILED" };
    await whileDenied(kafka, "topic", () =>
      Promise.all(send().map((sent) => assert.rejects(sent, denied))),
    );
    await Promise.all(send());
  }));

test("sends to a forbidden topic fail without a backoff, until the ACL is restored", () =>
  withAcls(async ({ kafka }) => {
    const { clock } = kafka.runtime;
    const producer = kafka.producer();
    const send = () => producer.send({ topic: "audit", value: "v" });
    const denial = {
      ...everybody,
      resourceType: "topic",
      resourceName: "audit",
      operation: "all",
      permissionType: "deny",
    } as const;
    await kafka.admin().createAcls([denial]);

    const startMs = clock.monotonicMs();
    for (let count = 0; count < 20; count += 1)
      await assert.rejects(send(), { code: "TOPIC_AUTHORIZATION_FAILED" });
    assert.ok(clock.monotonicMs() - startMs < 500);

    await kafka.admin().deleteAcls([denial]);
    assert.equal((await send()).offset, 0);
  }));

test("a member that was denied its group does not wait for its own session to expire", () =>
  withAcls(async ({ kafka, listeners }) => {
    const values: string[] = [];
    const consumer = { groupProtocol: "classic" } as const;
    listeners.listen("t", { groupId: "g", consumer }, (value) => void values.push(value));
    await listeners.start();
    await whileDenied(kafka, "group", async () => {});

    await kafka.producer().send({ topic: "t", value: "after" });
    await kafka.runtime.clock.after(10_000);
    assert.deepEqual(values, ["after"]);
  }));

/** Starts a listener with a dead-letter topic after one operation on a resource was denied. */
async function startWithout(
  { kafka, listeners }: World,
  denied: Pick<AclBinding, "operation" | "resourceType" | "resourceName">,
): Promise<void> {
  await kafka.admin().createAcls([{ ...everybody, ...denied, permissionType: "deny" }]);
  const retryableTopic = { attempts: 1, replicationFactor: 1 };
  await listeners.listen("t", { groupId: "g", retryableTopic }, () => {}).start();
}

test("a listener that may not create its dead-letter topic prints the command that does", () =>
  withAcls(async (world) => {
    const cluster = { resourceType: "cluster", resourceName: "kafka-cluster" } as const;
    await world.kafka
      .admin()
      .createAcls([{ ...everybody, ...cluster, operation: "alter", permissionType: "allow" }]);

    await assert.rejects(
      startWithout(world, { operation: "create", resourceType: "topic", resourceName: "t-dlt" }),
      /Authorization failed.*--create --topic t-dlt --partitions 1 --replication-factor 1/s,
    );
  }));

test("a listener that may not describe its dead-letter topic does not start", () =>
  withAcls((world) =>
    assert.rejects(
      startWithout(world, { operation: "describe", resourceType: "topic", resourceName: "t-dlt" }),
      { name: "PartialFailureError", message: /t-dlt.*TOPIC_AUTHORIZATION_FAILED/s },
    ),
  ));

test("a listener that may not read its topic's configuration creates its dead-letter topic", () =>
  withAcls(async (world) => {
    await startWithout(world, {
      operation: "describeConfigs",
      resourceType: "topic",
      resourceName: "t",
    });

    const [config] = await world.kafka.admin().describeConfigs([{ type: "topic", name: "t-dlt" }]);
    assert.equal(config?.entries.get("max.message.bytes")?.source, "defaultConfig");
  }));

test("a listener ignores a retry topic whose group it may not describe", () =>
  withAcls(async (world) => {
    await world.kafka.admin().createTopic({ name: "t-retry-5" });
    await startWithout(world, {
      operation: "all",
      resourceType: "group",
      resourceName: "g-retry-5",
    });

    assert.deepEqual(world.listeners.states()[0]?.assignedPartitions, [
      { topic: "t", partition: 0 },
    ]);
  }));

test("a share listener that may not read its group's configuration warns and starts", () =>
  withAcls(async ({ kafka, listeners, log }) => {
    const denial = {
      operation: "describeConfigs",
      resourceType: "group",
      resourceName: "g",
    } as const;
    await kafka.admin().createAcls([{ ...everybody, ...denial, permissionType: "deny" }]);
    await listeners.listen("t", { groupId: "g", groupType: "share" }, () => {}).start();

    assert.match(log.join("\n"), /share.delivery.count.limit of group g, assuming 5\./);
  }));

interface World {
  readonly kafka: Kafka;
  readonly listeners: KafkaListeners;
  /** Warnings and errors of the listeners. */
  readonly log: readonly string[];
}

/** Runs a program against a broker with a topic "t" and ACLs that initially allow everything. */
function withAcls(program: (world: World) => Promise<void>): Promise<void> {
  const sim = simulatedRuntime({ seed: 1 });
  return sim.run(async () => {
    await startBrokerOn(sim.node(BROKER), {
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "allow.everyone.if.no.acl.found": true,
    });
    const kafka = clientOn(sim.node("admin"));
    const all = {
      ...everybody,
      resourceName: "*",
      operation: "all",
      permissionType: "allow",
    } as const;
    await kafka.admin().createAcls([
      { ...all, resourceType: "topic" },
      { ...all, resourceType: "group" },
    ]);
    await kafka.admin().createTopic({ name: "t", numPartitions: 1 });
    const log: string[] = [];
    const keep = (line: string): void => void log.push(line);
    const logger = { ...silentLogger, warn: keep, error: keep };
    await using listeners = new KafkaListeners(clientOn(sim.node("listener"), logger));
    await program({ kafka, listeners, log });
  });
}
