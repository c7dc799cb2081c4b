import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { RunningProcess } from "@naru/harness/processes";
import { SeededRandom } from "@naru/harness/seeded-random";
import { newDirectory } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";
import { bothTargets, type Suite } from "../../runner/suite.ts";

const TOPIC = "documents";
const [RECORD_COUNT, DOCUMENT_COUNT, PROCESS_COUNT] = [8_000, 120, 4];
const WAIT_MS = 60_000;

export const keyOrder: Suite = {
  name: "key-order",
  about: "Key-ordered batches with orderingKey and partial failures, through kill -9",
  targets: bothTargets,
  needs: [],
  checkLimitMs: 180_000,
  async run({ target, check, note }) {
    await using broker = await target.start({
      settings: { "group.initial.rebalance.delay.ms": "0" },
    });

    await check("each document gets all its versions in order", async () => {
      await send(broker.bootstrap);

      const applied = new Set<string>();
      let lineCount = 0;
      for (let round = 1; round <= PROCESS_COUNT; round += 1) {
        const wantedCount = (RECORD_COUNT * round) / PROCESS_COUNT;
        const lines = await runUntilKilled(
          broker.bootstrap,
          (written) => new Set([...applied, ...written]).size >= wantedCount,
        );
        audit(lines, applied);
        lineCount += lines.length;
      }

      note(`${lineCount - RECORD_COUNT} records were repeated after ${PROCESS_COUNT - 1} kills`);
      assert.equal(applied.size, RECORD_COUNT);
    });
  },
};

/** Sends the versions of all documents with one Kafka key. */
async function send(bootstrapServers: string): Promise<void> {
  const random = new SeededRandom(1);
  const versions = Array.from({ length: DOCUMENT_COUNT }, () => 0);
  const records = Array.from({ length: RECORD_COUNT }, () => {
    const document = random.chance(0.1) ? 0 : random.below(DOCUMENT_COUNT);
    versions[document]! += 1;
    return { topic: TOPIC, key: "tenant", value: `${document} ${versions[document]}` };
  });

  await using kafka = new Kafka({ bootstrapServers });
  await kafka.admin().createTopic({ name: TOPIC, numPartitions: 1 });
  await kafka.producer().sendAll(records);
}

async function runUntilKilled(
  bootstrap: string,
  isEnough: (lines: readonly string[]) => boolean,
): Promise<string[]> {
  const file = path.join(newDirectory("key-order"), "ledger");
  const lines = (): string[] => fs.readFileSync(file, "utf8").split("\n").slice(0, -1);
  fs.writeFileSync(file, "");

  const program = path.join(import.meta.dirname, "key-order-process.ts");
  const args = ["--conditions=@naru/source", program, bootstrap, TOPIC, file];
  const listener = new RunningProcess(process.execPath, args, { limitMs: WAIT_MS });
  try {
    await until("processed records", WAIT_MS, async () => isEnough(lines()) || undefined);
  } finally {
    listener.signal("SIGKILL");
    await listener.exited;
  }
  return lines();
}

/** A process may resume a document at an earlier version, but never skips or repeats one. */
function audit(lines: readonly string[], applied: Set<string>): void {
  const latest = new Map<number, number>();

  for (const line of lines) {
    const [document, version] = line.split(" ").map(Number) as [number, number];
    assert.ok(version === 1 || applied.has(`${document} ${version - 1}`), `${line} is early`);
    assert.equal(version - 1, latest.get(document) ?? version - 1, `${line} is out of order`);

    latest.set(document, version);
    applied.add(line);
  }
}
