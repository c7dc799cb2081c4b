import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { RunningProcess } from "@naru/harness/processes";
import { SeededRandom } from "@naru/harness/seeded-random";
import { until } from "@naru/harness/waiting";
import { checkOut } from "../../../../tools/releases/checkout.ts";
import { mirrorMaker, startMirrorMaker } from "../../kafka-tools/mirror-maker-jars.ts";
import { GROUP, mirrorSettings } from "../../kafka-tools/mirror-settings.ts";
import { bothTargets, SkipError, type Suite } from "../../runner/suite.ts";
import { VersionLedger } from "./version-ledger.ts";

const PROGRAM = path.join(import.meta.dirname, "hot-keys-process.ts");
/** The last release that does not know isolated keys. */
const RELEASE_0_8_0 = "62f59e1b";
const RELEASE_0_10_0 = "d4d18da5";
/** Deleting a whole checkout takes ten seconds on some disks. */
const LISTENER_FILES = ["listener", "client", "connection", "protocol", "config", "runtime"]
  .map((name) => `packages/${name}`)
  .concat(":!*.test.ts", ":!*.schema", ":!*/testdata/*");
const TOPIC = "orders";
const [RECORD_COUNT, TRANSACTION_SIZE] = [12_000, 100];
const ROLLING_COUNT = 3_000;
const WAIT_MS = 60_000;
const MIRROR_WAIT_MS = 90_000;
const settings = { "group.initial.rebalance.delay.ms": "0" };

interface Member {
  readonly program?: string;
  readonly topic?: string;
  readonly isolateHotKeys?: true;
  /** At 50 ms, the hot keys cannot finish within a check. */
  readonly hotMs: 0 | 50;
}

const isolating: Member = { isolateHotKeys: true, hotMs: 50 };

export const hotKeys: Suite = {
  name: "hot-keys",
  about: "Isolated keys stay in order through kill -9, and takeovers by earlier releases",
  targets: bothTargets,
  needs: [],
  checkLimitMs: 180_000,
  async run({ target, check, directory, note, isLong }) {
    await using broker = await target.start({ settings });
    await using group = new Group(broker.bootstrap, new VersionLedger());
    const { ledger } = group;
    const otherCount = await send(group.kafka);

    await check(
      "the other keys finish through three kills, while two keys are isolated",
      async () => {
        for (const part of [1 / 3, 2 / 3, 1]) await group.runUntilOthers(part * otherCount);
        note(`${ledger.repeatCount} records were repeated`);
        assert.ok(ledger.repeatCount < otherCount / 4);
      },
    );

    await check("release 0.8.0 takes over, and skips no record", async () => {
      if (!isLong) throw new SkipError("it runs with --all only");
      using release = checkOut(RELEASE_0_8_0);
      const program = copyProgram(release.directory);

      const wantedCount = (ledger.applied.size + RECORD_COUNT) / 2;
      await group.run({ program, hotMs: 0 }, ({ size }) => size >= wantedCount);
      assert.ok(!(await group.hasIsolatedKeys()));
    });

    await check("the next member processes every record that remains", async () => {
      await group.run({ ...isolating, hotMs: 0 }, ({ size }) => size === RECORD_COUNT);
      note(`${ledger.repeatCount} records were repeated in all`);
    });

    await check("release 0.10.0 takes over isolated keys and gives them back", async () => {
      const shared = await rollThroughRelease(group, path.join(directory, "ledger"));
      assert.deepEqual([shared.applied.size, shared.repeatCount], [ROLLING_COUNT, 0]);
    });
  },
};

export const mirroredHotKeys: Suite = {
  name: "hot-keys-mirrored",
  about: "A group with isolated keys fails over to a mirror of MirrorMaker 2, and skips no record",
  targets: bothTargets,
  needs: [mirrorMaker],
  checkLimitMs: 240_000,
  async run({ target, check, directory, note }) {
    await using from = await target.start({ settings });
    await using to = await target.start({ settings });
    const ledger = new VersionLedger();
    await using source = new Group(from.bootstrap, ledger);
    await using mirrored = new Group(to.bootstrap, ledger);
    const [topic, otherCount] = [`from.${TOPIC}`, await send(source.kafka)];

    await check("MirrorMaker copies the key table to a log with other offsets", async () => {
      await source.runUntilOthers(otherCount / 2);

      const properties = path.join(directory, "mirror.properties");
      fs.writeFileSync(properties, mirrorSettings(from, to));
      const mirror = startMirrorMaker(properties);
      try {
        await until("the mirrored records and offset", MIRROR_WAIT_MS, async () => {
          if (!(await mirrored.hasIsolatedKeys())) return undefined;
          const query = { topic, partition: 0, spec: "latest" } as const;
          const [end] = await mirrored.kafka.admin().listOffsets([query]);
          return end!.offset === RECORD_COUNT || undefined;
        });
      } finally {
        mirror.signal("SIGKILL");
        await mirror.exited;
      }
    });

    await check("every record is processed in order after the failover", async () => {
      await mirrored.run({ ...isolating, topic, hotMs: 0 }, ({ size }) => size === RECORD_COUNT);
      note(`${ledger.repeatCount} records were repeated`);
    });
  },
};

/**
 * Moves the partition to release 0.10.0 and back, while all members stay in the group. The range
 * assignor gives it to the first client ID. Returns the audited ledger that the members share.
 */
async function rollThroughRelease(group: Group, file: string): Promise<VersionLedger> {
  using release = checkOut(RELEASE_0_10_0, LISTENER_FILES);
  const [topic, groupId] = ["rolling", "rolling"];
  const records = draw(topic, ROLLING_COUNT);
  await group.kafka.admin().createTopic({ name: topic, numPartitions: 1 });
  await using producer = group.kafka.producer();
  const members: RunningProcess[] = [];
  const join = (clientId: string, { program = PROGRAM, isolateHotKeys, hotMs }: Member) => {
    const consumer = { heartbeatIntervalMs: 100 };
    const options = JSON.stringify({
      isolateHotKeys,
      maxBufferedBytes: 100_000,
      consumer,
      clientId,
    });
    const args = [program, group.bootstrap, topic, groupId, file, options, String(hotMs)];
    members.push(new RunningProcess(process.execPath, ["--conditions=@naru/source", ...args]));
    return members.at(-1)!;
  };
  const waitFor = (what: string, isTrue: () => boolean | Promise<boolean>) =>
    until(what, WAIT_MS, async () => (await isTrue()) || undefined);
  const lines = (): string[] => fs.readFileSync(file, "utf8").split("\n").slice(0, -1);

  try {
    join("c", isolating);
    await producer.send(records.slice(0, ROLLING_COUNT / 2));
    await waitFor("isolated keys", () => group.hasIsolatedKeys(groupId));

    const old = join("b", { program: copyProgram(release.directory), hotMs: 50 });
    await waitFor("the takeover", () => old.stdout !== "");
    await producer.send(records.slice(ROLLING_COUNT / 2));
    await waitFor("hot and other records in 0.10.0", () =>
      ["hot-0", "hot-1", "key-"].every((key) => old.stdout.split(key).length > 20),
    );
    assert.ok(await group.hasIsolatedKeys(groupId));

    join("a", { ...isolating, hotMs: 0 });
    await waitFor("every record", () => new Set(lines()).size === ROLLING_COUNT);
  } finally {
    for (const member of members) member.signal("SIGKILL");
    await Promise.all(members.map(({ exited }) => exited));
  }

  const ledger = new VersionLedger();
  ledger.audit(lines());
  return ledger;
}

function copyProgram(directory: string): string {
  const program = path.join(directory, "program.mts");
  fs.copyFileSync(PROGRAM, program);
  return program;
}

/** Runs one member after another on a cluster. */
class Group implements AsyncDisposable {
  readonly kafka: Kafka;
  readonly ledger: VersionLedger;
  readonly bootstrap: string;

  constructor(bootstrap: string, ledger: VersionLedger) {
    this.kafka = new Kafka({ bootstrapServers: bootstrap });
    this.ledger = ledger;
    this.bootstrap = bootstrap;
  }

  run(member: Member, isEnough: Parameters<VersionLedger["runUntilKilled"]>[1]): Promise<void> {
    const { program = PROGRAM, topic = TOPIC, isolateHotKeys, hotMs } = member;
    const tuning = [JSON.stringify({ isolateHotKeys }), String(hotMs)];
    const argsOf = (file: string) => [program, this.bootstrap, topic, GROUP, file, ...tuning];
    return this.ledger.runUntilKilled(argsOf, isEnough);
  }

  /** Kills a member when this many records of other keys are processed, and keys are isolated. */
  runUntilOthers(count: number): Promise<void> {
    return this.run(isolating, async (applied) => {
      const others = [...applied].filter((line) => !line.startsWith("hot"));
      return others.length >= count && (await this.hasIsolatedKeys());
    });
  }

  async hasIsolatedKeys(groupId = GROUP): Promise<boolean> {
    const [commit] = await this.kafka.admin().listConsumerGroupOffsets(groupId);
    return commit?.metadata?.startsWith("naru2k") === true;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.kafka.close();
  }
}

/** Returns records of which 40 % have one of two hot keys. */
function draw(topic: string, length: number): { topic: string; key: string; value: string }[] {
  const random = new SeededRandom(1);
  const versions = new Map<string, number>();
  return Array.from({ length }, () => {
    const key = random.chance(0.4) ? `hot-${random.below(2)}` : `key-${random.below(500)}`;
    versions.set(key, (versions.get(key) ?? 0) + 1);
    return { topic, key, value: `${key} ${versions.get(key)}` };
  });
}

/** Sends in transactions, whose markers a mirror omits. Returns the count of the other keys. */
async function send(kafka: Kafka): Promise<number> {
  const records = draw(TOPIC, RECORD_COUNT);
  await kafka.admin().createTopic({ name: TOPIC, numPartitions: 1 });
  await using producer = kafka.producer({ transactionalId: "writer" });
  for (let from = 0; from < RECORD_COUNT; from += TRANSACTION_SIZE)
    await producer.transaction((each) => each.send(records.slice(from, from + TRANSACTION_SIZE)));
  return records.filter(({ key }) => !key.startsWith("hot")).length;
}
