import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { SeededRandom } from "@naru/harness/seeded-random";
import { until } from "@naru/harness/waiting";
import { checkOut } from "../../../../tools/releases/checkout.ts";
import { mirrorMaker, startMirrorMaker } from "../../kafka-tools/mirror-maker-jars.ts";
import { GROUP, mirrorSettings } from "../../kafka-tools/mirror-settings.ts";
import { bothTargets, type Suite } from "../../runner/suite.ts";
import { VersionLedger } from "./version-ledger.ts";

const PROGRAM = path.join(import.meta.dirname, "hot-keys-process.ts");
/** The last release that does not know isolated keys. */
const RELEASE_0_8_0 = "62f59e1b";
const TOPIC = "orders";
const [RECORD_COUNT, TRANSACTION_SIZE] = [12_000, 100];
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
  about: "Isolated keys stay in order through kill -9, and a takeover by release 0.8.0",
  targets: bothTargets,
  needs: [],
  checkLimitMs: 180_000,
  async run({ target, check, note }) {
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
      using release = checkOut(RELEASE_0_8_0);
      const program = path.join(release.directory, "program.mts");
      fs.copyFileSync(PROGRAM, program);

      const wantedCount = (ledger.applied.size + RECORD_COUNT) / 2;
      await group.run({ program, hotMs: 0 }, ({ size }) => size >= wantedCount);
      assert.ok(!(await group.hasIsolatedKeys()));
    });

    await check("the option takes over from it, and every record is processed", async () => {
      await group.run({ ...isolating, hotMs: 0 }, ({ size }) => size === RECORD_COUNT);
      note(`${ledger.repeatCount} records were repeated in all`);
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

/** Runs one member after another on a cluster. */
class Group implements AsyncDisposable {
  readonly kafka: Kafka;
  readonly ledger: VersionLedger;
  readonly #bootstrap: string;

  constructor(bootstrap: string, ledger: VersionLedger) {
    this.kafka = new Kafka({ bootstrapServers: bootstrap });
    this.ledger = ledger;
    this.#bootstrap = bootstrap;
  }

  run(member: Member, isEnough: Parameters<VersionLedger["runUntilKilled"]>[1]): Promise<void> {
    const { program = PROGRAM, topic = TOPIC, isolateHotKeys, hotMs } = member;
    const tuning = [JSON.stringify({ isolateHotKeys }), String(hotMs)];
    const argsOf = (file: string) => [program, this.#bootstrap, topic, GROUP, file, ...tuning];
    return this.ledger.runUntilKilled(argsOf, isEnough);
  }

  /** Kills a member when this many records of other keys are processed, and keys are isolated. */
  runUntilOthers(count: number): Promise<void> {
    return this.run(isolating, async (applied) => {
      const others = [...applied].filter((line) => !line.startsWith("hot"));
      return others.length >= count && (await this.hasIsolatedKeys());
    });
  }

  async hasIsolatedKeys(): Promise<boolean> {
    const [commit] = await this.kafka.admin().listConsumerGroupOffsets(GROUP);
    return commit?.metadata?.startsWith("naru2k") === true;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.kafka.close();
  }
}

/** Sends in transactions, whose markers a mirror omits. Returns the count of the other keys. */
async function send(kafka: Kafka): Promise<number> {
  const random = new SeededRandom(1);
  const versions = new Map<string, number>();
  const records = Array.from({ length: RECORD_COUNT }, () => {
    const key = random.chance(0.4) ? `hot-${random.below(2)}` : `key-${random.below(500)}`;
    versions.set(key, (versions.get(key) ?? 0) + 1);
    return { topic: TOPIC, key, value: `${key} ${versions.get(key)}` };
  });

  await kafka.admin().createTopic({ name: TOPIC, numPartitions: 1 });
  await using producer = kafka.producer({ transactionalId: "writer" });
  for (let from = 0; from < RECORD_COUNT; from += TRANSACTION_SIZE)
    await producer.transaction((each) => each.send(records.slice(from, from + TRANSACTION_SIZE)));
  return records.filter(({ key }) => !key.startsWith("hot")).length;
}
