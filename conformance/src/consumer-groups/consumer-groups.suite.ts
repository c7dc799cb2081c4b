import assert from "node:assert/strict";
import { Consumer as PlatformaticConsumer } from "@platformatic/kafka";
import kafkaJs, { type Kafka } from "kafkajs";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, createTopic, produce, textRecord } from "@naru/harness/wire/topic";
import { bothTargets, type Suite, type SuiteContext } from "../runner/suite.ts";

const TOPIC = "orders";
const PARTITIONS = 4;
const RECORDS_EACH = 25;
const RECORDS = PARTITIONS * RECORDS_EACH;
const QUICK_REBALANCE = { "group.initial.rebalance.delay.ms": "300" };
const WAIT_MS = 40_000;

/** The suite's context, with a broker whose topic is already populated. */
interface BrokerContext extends SuiteContext {
  broker: RunningBroker;
  readonly dataDir: string;
}

/** Tests the classic group protocol with third-party consumers. */
export const consumerGroups: Suite = {
  name: "consumer-groups",
  about: "classic groups of KafkaJS, @platformatic/kafka, kcat and the Java consumer",
  targets: bothTargets,
  needs: [command("kcat"), apacheKafka],
  limitMs: 400_000,
  checkLimitMs: 90_000,
  async run(context) {
    const dataDir = `${context.directory}/data`;
    const broker = await context.target.start({ directory: dataDir, settings: QUICK_REBALANCE });
    const brokerContext: BrokerContext = { ...context, broker, dataDir };
    try {
      await fill(broker);
      await checkKafkaJs(brokerContext);
      await checkPlatformatic(brokerContext);
      await checkKcat(brokerContext);
      await checkJava(brokerContext);
    } finally {
      await brokerContext.broker[Symbol.asyncDispose]();
    }
  },
};

async function fill(broker: RunningBroker): Promise<void> {
  using connection = await WireConnection.open(broker);
  await createTopic(connection, TOPIC, { partitions: PARTITIONS });
  await addRecords(connection);
}

async function addRecords(connection: WireConnection): Promise<void> {
  for (let partition = 0; partition < PARTITIONS; partition += 1) {
    const records = Array.from({ length: RECORDS_EACH }, (_, i) =>
      textRecord(`k${i}`, `${partition}:${i}`),
    );
    await produce(connection, { topic: TOPIC, partition }, batchOf(records));
  }
}

function kafkaOf({ broker }: BrokerContext): Kafka {
  return new kafkaJs.Kafka({
    clientId: "conformance",
    brokers: [broker.bootstrap],
    logLevel: kafkaJs.logLevel.NOTHING,
    retry: { initialRetryTime: 100, retries: 20 },
  });
}

/** A KafkaJS member that records the offsets it consumes and its current assignment. */
class Member {
  readonly seen: string[] = [];
  partitions: readonly number[] = [];
  readonly #consumer;

  constructor(kafka: Kafka, groupId: string) {
    this.#consumer = kafka.consumer({ groupId, sessionTimeout: 10_000, heartbeatInterval: 500 });
    this.#consumer.on("consumer.group_join", ({ payload }) => {
      this.partitions = payload.memberAssignment[TOPIC] ?? [];
    });
  }

  async start(): Promise<this> {
    await this.#consumer.connect();
    await this.#consumer.subscribe({ topic: TOPIC, fromBeginning: true });
    await this.#consumer.run({
      autoCommitThreshold: 10,
      eachMessage: async ({ partition, message }) => {
        this.seen.push(`${partition}-${message.offset}`);
      },
    });
    return this;
  }

  stop(): Promise<void> {
    return this.#consumer.disconnect();
  }
}

async function checkKafkaJs(brokerContext: BrokerContext): Promise<void> {
  const { check, target } = brokerContext;
  await check("KafkaJS: two members divide the partitions, and see every record", async () => {
    const kafka = kafkaOf(brokerContext);
    const first = await new Member(kafka, "js").start();
    const second = await new Member(kafka, "js").start();
    await until("both have partitions", WAIT_MS, () =>
      first.partitions.length + second.partitions.length === PARTITIONS &&
      first.partitions.length === second.partitions.length
        ? true
        : undefined,
    );
    const overlap = first.partitions.filter((one) => second.partitions.includes(one));
    assert.deepEqual(overlap, []);
    await until("all records", WAIT_MS, () =>
      new Set([...first.seen, ...second.seen]).size === RECORDS ? true : undefined,
    );
    await second.stop();
    await until("the one that is left has all", WAIT_MS, () =>
      first.partitions.length === PARTITIONS ? true : undefined,
    );
    await first.stop();
  });
  await check("KafkaJS: offsets survive a broker restart, and the group resumes", async () => {
    await brokerContext.broker.stop();
    brokerContext.broker = await target.start({
      directory: brokerContext.dataDir,
      settings: QUICK_REBALANCE,
    });
    const kafka = kafkaOf(brokerContext);
    const admin = kafka.admin();
    await admin.connect();
    // Kafka accepts requests before it has loaded its groups.
    const [committed] = await until("the group is loaded", WAIT_MS, () =>
      admin.fetchOffsets({ groupId: "js", topics: [TOPIC] }),
    );
    assert.deepEqual(
      committed!.partitions.map(({ offset }) => Number(offset)),
      Array.from({ length: PARTITIONS }, () => RECORDS_EACH),
    );
    using connection = await WireConnection.open(brokerContext.broker);
    await addRecords(connection);
    const member = await new Member(kafka, "js").start();
    await until("the new records", WAIT_MS, () =>
      member.seen.length >= RECORDS ? true : undefined,
    );
    assert.ok(member.seen.every((id) => Number(id.split("-")[1]) >= RECORDS_EACH));
    assert.equal(member.seen.length, RECORDS);
    const { groups } = await admin.describeGroups(["js"]);
    assert.equal(groups[0]?.state, "Stable");
    assert.equal(groups[0]?.protocolType, "consumer");
    assert.equal(groups[0]?.members.length, 1);
    await member.stop();
    await admin.disconnect();
  });
  await check("KafkaJS: a group is deleted, with its offsets", async () => {
    const admin = kafkaOf(brokerContext).admin();
    await admin.connect();
    await admin.deleteGroups(["js"]);
    const { groups } = await admin.listGroups();
    assert.ok(!groups.some(({ groupId }) => groupId === "js"));
    const [deletedOffsets] = await admin.fetchOffsets({ groupId: "js", topics: [TOPIC] });
    assert.ok(deletedOffsets!.partitions.every(({ offset }) => offset === "-1"));
    await admin.disconnect();
  });
}

async function checkPlatformatic({ check, broker }: BrokerContext): Promise<void> {
  await check("@platformatic/kafka: a member reads all records and commits", async () => {
    const options = {
      clientId: "conformance",
      groupId: "platformatic",
      bootstrapBrokers: [broker.bootstrap],
      sessionTimeout: 10_000,
      heartbeatInterval: 500,
    };
    const consumer = new PlatformaticConsumer(options);
    const stream = await consumer.consume({ topics: [TOPIC], mode: "earliest", autocommit: true });
    const seen = new Set<string>();
    for await (const message of stream) {
      seen.add(`${message.partition}-${message.offset}`);
      if (seen.size === 2 * RECORDS) break;
    }
    await stream.close();
    const committed = await consumer.listCommittedOffsets({
      topics: [{ topic: TOPIC, partitions: Array.from({ length: PARTITIONS }, (_, i) => i) }],
    });
    assert.deepEqual(
      committed.get(TOPIC),
      Array.from({ length: PARTITIONS }, () => BigInt(2 * RECORDS_EACH)),
    );
    await consumer.close();
  });
}

async function checkKcat({ check, broker }: BrokerContext): Promise<void> {
  const read = async (group: string): Promise<string[]> => {
    const args = ["-b", broker.bootstrap, "-G", group, "-e", "-q", "-f", "%p-%o\\n"];
    const from = ["-X", "auto.offset.reset=earliest", TOPIC];
    const text = await output("kcat", [...args, ...from], { limitMs: 45_000 });
    return text
      .trimEnd()
      .split("\n")
      .filter((line) => line !== "");
  };
  await check("kcat -G reads all records, and none in a second run", async () => {
    assert.equal(new Set(await read("kcat")).size, 2 * RECORDS);
    assert.deepEqual(await read("kcat"), []);
  });
}

async function checkJava({ check, broker }: BrokerContext): Promise<void> {
  using tools = new KafkaTools();
  const server = ["--bootstrap-server", broker.bootstrap];
  const groups = (...args: string[]): Promise<string> =>
    tools.output("kafka-consumer-groups", [...server, ...args]);
  await check("kafka-console-consumer reads all records in a classic group", async () => {
    const args = ["--topic", TOPIC, "--group", "java", "--from-beginning"];
    const classic = ["--command-property", "group.protocol=classic"];
    const count = ["--max-messages", String(2 * RECORDS), "--timeout-ms", "30000"];
    const text = await tools.output("kafka-console-consumer", [
      ...server,
      ...args,
      ...classic,
      ...count,
    ]);
    assert.equal(text.trimEnd().split("\n").length, 2 * RECORDS);
  });
  await check("kafka-consumer-groups lists groups and describes their offsets", async () => {
    const listed = (await groups("--list")).trimEnd().split("\n").toSorted();
    assert.deepEqual(listed, ["java", "kcat", "platformatic"]);
    const states = await groups("--list", "--state");
    assert.match(states, /^java +Empty +$/m);
    assert.match(await groups("--list", "--type", "classic"), /^java +Classic +$/m);
    const described = await tools.run("kafka-consumer-groups", [
      ...server,
      "--describe",
      "--group",
      "java",
    ]);
    assert.match(described.stderr, /Consumer group 'java' has no active members\./);
    for (let partition = 0; partition < PARTITIONS; partition += 1) {
      const offset = 2 * RECORDS_EACH;
      const row = new RegExp(`^java +orders +${partition} +${offset} +${offset} +0 +- +- +-$`, "m");
      assert.match(described.stdout, row);
    }
    const state = await groups("--describe", "--group", "java", "--state");
    assert.match(state, /^java +\S+ +\(\d\) +- +Empty +0$/m);
  });
  await check("kafka-consumer-groups reports that a group does not exist", async () => {
    const stdout = await groups("--describe", "--group", "nobody");
    assert.match(stdout, /GroupIdNotFoundException: Group nobody not found\./);
  });
  await check(
    "kafka-consumer-groups resets offsets, deletes them, and deletes the group",
    async () => {
      const reset = ["--reset-offsets", "--group", "java", "--topic", TOPIC];
      await groups(...reset, "--to-offset", "7", "--execute");
      assert.match(await groups("--describe", "--group", "java"), /^java +orders +0 +7 +50 +43 /m);
      const offsets = await groups("--delete-offsets", "--group", "java", "--topic", TOPIC);
      assert.match(offsets, /Request succeeded for deleting offsets from group java\./);
      const missing = await groups("--delete-offsets", "--group", "nobody", "--topic", TOPIC);
      assert.match(missing, /Error: The group id does not exist\./);
      const deleted = await groups("--delete", "--group", "kcat", "--group", "nobody");
      assert.match(
        deleted,
        /'nobody' could not be deleted due to: .*The group id does not exist\./,
      );
      assert.match(deleted, /These consumer groups were deleted successfully: 'kcat'/);
    },
  );
}
