import assert from "node:assert/strict";
import * as path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka } from "@naru/client";
import { RunningProcess } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { KafkaListeners, type Listener } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { bothTargets, type Suite } from "../../runner/suite.ts";
import { librariesOf, springKafka, springKafkaDirectory } from "./spring-kafka.ts";

const [TOPIC, IDLE_TOPIC] = ["prices", "idle"];
const WAIT_MS = 60_000;
const settings = {
  "group.initial.rebalance.delay.ms": "0",
  "group.min.session.timeout.ms": "1000",
};

/** The key "locked" holds the committed offset at 0. The first update of "lamp" follows it. */
const LOCKED_COUNT = 600;
const records = [
  { key: "locked", value: "0" },
  { key: "lamp", value: "old" },
  { key: "lamp", value: "new" },
  ...Array.from({ length: LOCKED_COUNT }, (_, index) => ({ key: "locked", value: `${index + 1}` })),
].map((record) => ({ topic: TOPIC, ...record }));

/** What Spring does on assignment, and the last value of "lamp" after its crash. */
const takeovers = [
  { step: "none", isolateHotKeys: false, lamp: "old" },
  { step: "none", isolateHotKeys: true, lamp: "old" },
  { step: "ALWAYS", isolateHotKeys: false, lamp: "old" },
  { step: "listener", isolateHotKeys: false, lamp: "new" },
  { step: "listener", isolateHotKeys: true, lamp: "new" },
] as const;
const stepNames = {
  none: "without the documented step",
  ALWAYS: "with AssignmentCommitOption.ALWAYS",
  listener: "with a commit on assignment",
} as const;

export const springTakeover: Suite = {
  name: "spring-takeover",
  about: "Spring takes over from a key-ordered listener, and crashes before its first commit",
  targets: bothTargets,
  needs: [springKafka],
  async run({ target, check }) {
    await using broker = await target.start({ settings });
    await using kafka = new Kafka({ bootstrapServers: broker.bootstrap, logger: silentLogger });
    for (const name of [TOPIC, IDLE_TOPIC])
      await kafka.admin().createTopic({ name, numPartitions: 1 });
    await kafka.producer().send(records);

    const cases = takeovers.map((each, index) => ({
      ...each,
      group: new Group(kafka, `takeover-${index}`, each),
    }));
    await Promise.all(cases.map(({ group }) => group.leaveCompletedRecords()));

    const groups = new Map(cases.map(({ group }) => [group.id, group]));
    const containers = cases.map(({ group, step }) => `${group.id}:${TOPIC}:${step}`);
    const spring = startSpring(
      [broker.bootstrap, `mixed:${IDLE_TOPIC}:none`, ...containers],
      groups,
    );
    const mixed = new Group(kafka, "mixed", { isolateHotKeys: true });

    try {
      await check("a listener isolates no key while Spring is in its group", async () => {
        await waitFor("Spring's replay", () => cases.every(({ group }) => group.lamp === "old"));
        const listener = await mixed.listen();
        await waitFor("a stall", () => listener.state().limitedPartitions?.length === 1);
        // The key counts as blocked after 5 s, and would be isolated within another second.
        await sleep(7_000);
        assert.equal(listener.state().isolatedKeys, 0);

        spring.signal("SIGKILL");
        await waitFor("isolation after Spring's crash", () => listener.state().isolatedKeys === 1);
        await listener.stop();
      });
    } finally {
      spring.signal("SIGKILL");
      await spring.exited;
    }

    for (const { group, step, isolateHotKeys, lamp } of cases) {
      const keys = `${isolateHotKeys ? "an" : "no"} isolated key`;
      await check(`${stepNames[step]} and ${keys}, a key ends on its ${lamp} record`, async () => {
        await group.finish();
        assert.equal(group.lamp, lamp);
      });
    }
  },
};

/** A consumer group, and the table that its members write. */
class Group {
  readonly id: string;
  /** The last value that any member has processed for the key "lamp". */
  lamp: string | undefined;
  readonly #kafka: Kafka;
  readonly #isolateHotKeys: boolean;
  #isLocked = true;

  constructor(kafka: Kafka, id: string, { isolateHotKeys }: { readonly isolateHotKeys: boolean }) {
    this.id = id;
    this.#kafka = kafka;
    this.#isolateHotKeys = isolateHotKeys;
  }

  async listen(): Promise<Listener> {
    const options = {
      groupId: this.id,
      ordering: "key",
      concurrency: 4,
      isolateHotKeys: this.#isolateHotKeys,
      maxBufferedBytes: 65_536,
      commitIntervalMs: 100,
      retry: { backoff: { delay: 100 } },
      consumer: { heartbeatIntervalMs: 200, maxPollRecords: 10 },
    } as const;
    const listener = new KafkaListeners(this.#kafka).listen(TOPIC, options, (value, { key }) => {
      if (String(key) === "lamp") this.lamp = value;
      else if (this.#isLocked) throw new Error("the row is locked");
    });
    await listener.start();
    return listener;
  }

  /** Runs a listener until its commit lists both records of "lamp" as completed. */
  async leaveCompletedRecords(): Promise<void> {
    const listener = await this.listen();
    await waitFor("the new record", () => this.lamp === "new");
    if (this.#isolateHotKeys) await waitFor("isolation", () => listener.state().isolatedKeys === 1);
    await listener.stop();
  }

  /** Runs a listener until the group has no lag. */
  async finish(): Promise<void> {
    this.#isLocked = false;
    const listener = await this.listen();
    await waitFor("the last commit", async () => {
      const [commit] = await this.#kafka.admin().listConsumerGroupOffsets(this.id);
      return commit?.offset === records.length;
    });
    await listener.stop();
  }
}

function startSpring(args: readonly string[], groups: ReadonlyMap<string, Group>): RunningProcess {
  const program = path.join(springKafkaDirectory, "CrashingConsumer.java");
  const java = ["-XX:TieredStopAtLevel=1", "-cp", path.join(librariesOf(4), "*"), program];
  return new RunningProcess("java", [...java, ...args], {
    onLine: (line) => {
      const [event, id, key, value] = line.split(" ");
      if (event === "processed" && key === "lamp") groups.get(id!)!.lamp = value;
    },
  });
}

async function waitFor(what: string, isTrue: () => boolean | Promise<boolean>): Promise<void> {
  await until(what, WAIT_MS, async () => (await isTrue()) || undefined);
}
