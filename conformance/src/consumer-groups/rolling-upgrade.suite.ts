import assert from "node:assert/strict";
import kafkaJs from "kafkajs";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import { RunningProcess } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { WireConnection } from "@naru/harness/wire/connection";
import { groupCalls } from "@naru/harness/wire/group-calls";
import { batchOf, createTopic, errorName, produce, textRecord } from "@naru/harness/wire/topic";
import { bothTargets, type Suite } from "../runner/suite.ts";

const TOPIC = "orders";
const GROUP = "email-send-group";
const PARTITIONS = 4;
const WAIT_MS = 45_000;

/** Migrates a group from the classic to the consumer protocol and back, one member at a time. */
export const rollingUpgrade: Suite = {
  name: "rolling-upgrade",
  about: "Java consumers of both protocols share a group that is converted under them",
  targets: bothTargets,
  needs: [apacheKafka, command("kcat")],
  limitMs: 240_000,
  checkLimitMs: 90_000,
  async run({ target, check }) {
    const settings = { "group.initial.rebalance.delay.ms": "0" };
    await using broker = await target.start({ settings });
    using connection = await WireConnection.open(broker);
    await createTopic(connection, TOPIC, { partitions: PARTITIONS });
    const group = GROUP;
    using members = new Members(broker, group);
    const sent: string[] = [];
    const send = async (description: string): Promise<void> => {
      sent.push(...(await sendAll(connection, description)));
      await until("all is read", WAIT_MS, () =>
        sent.every((value) => members.seen.has(value)) ? true : undefined,
      );
    };

    await check("a classic member reads all partitions", async () => {
      members.start("old", "classic");
      await until("it is alone", WAIT_MS, () => isStableClassic(connection, 1));
      await send("classic");
    });
    await check("a consumer-protocol member joins, and gets half of the partitions", async () => {
      members.start("new", "consumer");
      await until("both have half", WAIT_MS, () =>
        isBalanced(connection, { group, types: [0, 1] }),
      );
      await send("mixed");
    });
    await check("the classic member leaves, and the group has the consumer type", async () => {
      await members.stop("old");
      await until("the new one has all", WAIT_MS, () =>
        isBalanced(connection, { group, types: [1] }),
      );
      await send("consumer");
    });
    await check(
      "a classic member joins the consumer group, and gets half of the partitions",
      async () => {
        members.start("back", "classic");
        await until("both have half", WAIT_MS, () =>
          isBalanced(connection, { group, types: [0, 1] }),
        );
        await send("mixed again");
      },
    );
    await check(
      "the last consumer-protocol member leaves, and the group becomes classic",
      async () => {
        await members.stop("new");
        await until("it is alone", WAIT_MS, () => isStableClassic(connection, 1));
        await send("classic again");
        assert.equal(sent.length, 5 * PARTITIONS);
      },
    );
    for (const [name, start] of Object.entries(classicClients)) {
      await check(
        `${name} (classic) shares a group with a Java member of the consumer protocol`,
        () => checkClassicClient({ broker, connection, group: `with-${name}`, start }),
      );
    }
  },
};

/** A member that uses the classic protocol. Disposing of it stops it. */
interface OtherMember extends AsyncDisposable {
  readonly seen: () => readonly string[];
}
type StartOther = (broker: RunningBroker, group: string) => Promise<OtherMember>;

const classicClients: Readonly<Record<string, StartOther>> = {
  async kcat(broker, group) {
    const argLine = `-b ${broker.bootstrap} -G ${group} -u -X session.timeout.ms=6000 ${TOPIC}`;
    const process = new RunningProcess("kcat", argLine.split(" "));
    return {
      seen: () => process.stdout.split("\n"),
      [Symbol.asyncDispose]: async () => process.signal("SIGKILL"),
    };
  },
  async KafkaJS(broker, groupId) {
    const { logLevel, Kafka } = kafkaJs;
    const kafka = new Kafka({ brokers: [broker.bootstrap], logLevel: logLevel.NOTHING });
    const consumer = kafka.consumer({ groupId, heartbeatInterval: 500 });
    const seen: string[] = [];
    await consumer.connect();
    await consumer.subscribe({ topic: TOPIC });
    await consumer.run({
      eachMessage: async ({ message }) => {
        seen.push(String(message.value));
      },
    });
    return { seen: () => seen, [Symbol.asyncDispose]: () => consumer.disconnect() };
  },
};

async function checkClassicClient(options: {
  readonly broker: RunningBroker;
  readonly connection: WireConnection;
  readonly group: string;
  readonly start: StartOther;
}): Promise<void> {
  const { broker, connection, group, start } = options;
  using members = new Members(broker, group);
  members.start("java", "consumer");
  await until("it has all", WAIT_MS, () => isBalanced(connection, { group, types: [1] }));
  await using other = await start(broker, group);
  await until("both have half", WAIT_MS, () => isBalanced(connection, { group, types: [0, 1] }));
  const sent = await sendAll(connection, group);
  await until("all is read", WAIT_MS, () => {
    const all = new Set([...other.seen(), ...members.seen]);
    return sent.every((value) => all.has(value)) ? true : undefined;
  });
}

/** A set of named kafka-console-consumer processes in one group. */
class Members implements Disposable {
  readonly #broker: RunningBroker;
  readonly #group: string;
  readonly #processes = new Map<string, RunningProcess>();

  constructor(broker: RunningBroker, group: string) {
    this.#broker = broker;
    this.#group = group;
  }

  start(name: string, protocol: "classic" | "consumer"): void {
    const argLine =
      `--bootstrap-server ${this.#broker.bootstrap} --topic ${TOPIC} --group ${this.#group} ` +
      `--from-beginning --command-property group.protocol=${protocol}`;
    const main = ["org.apache.kafka.tools.consumer.ConsoleConsumer", ...argLine.split(" ")];
    const process = new RunningProcess("java", javaArgs(main, { logLevel: "ERROR" }));
    this.#processes.set(name, process);
  }

  /** Stops a consumer with SIGTERM, so that it leaves the group before it exits. */
  async stop(name: string): Promise<void> {
    const process = this.#processes.get(name)!;
    process.signal("SIGTERM");
    await process.exited;
  }

  /** The values that any of the consumers has printed. */
  get seen(): ReadonlySet<string> {
    return new Set([...this.#processes.values()].flatMap(({ stdout }) => stdout.split("\n")));
  }

  [Symbol.dispose](): void {
    for (const process of this.#processes.values()) process.signal("SIGKILL");
  }
}

async function sendAll(connection: WireConnection, description: string): Promise<string[]> {
  const values: string[] = [];
  for (let partition = 0; partition < PARTITIONS; partition += 1) {
    const value = `${description} ${partition}`;
    await produce(connection, { topic: TOPIC, partition }, batchOf([textRecord("k", value)]));
    values.push(value);
  }
  return values;
}

/** Returns true if the group is a stable classic group with `count` members. */
async function isStableClassic(
  connection: WireConnection,
  count: number,
): Promise<true | undefined> {
  const response = await connection.response(groupCalls.describeClassic, 5, {
    groups: [GROUP],
    includeAuthorizedOperations: false,
  });
  const [group] = response.groups;
  const isStable = errorName(group!.errorCode) === "NONE" && group!.groupState === "Stable";
  return isStable && group!.members.length === count ? true : undefined;
}

/**
 * Returns true if the consumer group is stable, balanced, and has members of exactly these types.
 */
async function isBalanced(
  connection: WireConnection,
  { group, types }: { group: string; types: readonly number[] },
): Promise<true | undefined> {
  const response = await connection.response(groupCalls.describeConsumer, 1, {
    groupIds: [group],
    includeAuthorizedOperations: false,
  });
  const { groupState, members } = response.groups[0]!;
  const found = members.map(({ memberType }) => memberType).toSorted((a, b) => a - b);
  const partitionCounts = members.map(({ assignment }) =>
    assignment.topicPartitions.reduce((sum, { partitions }) => sum + partitions.length, 0),
  );
  const minCount = Math.floor(PARTITIONS / types.length);
  const total = partitionCounts.reduce((sum, count) => sum + count, 0);
  const isEven = total === PARTITIONS && partitionCounts.every((count) => count >= minCount);
  return groupState === "Stable" && found.join() === types.join() && isEven ? true : undefined;
}
