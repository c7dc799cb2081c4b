// The fixtures in which a log lost records, and then grew past the position that an application had
// stored. Only the stored leader epoch reveals the loss.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import * as client from "@naru/client";
import { newDirectory } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";
import * as listener from "@naru/listener";
import * as streams from "@naru/streams";
import { JOB_COUNT, jobOptions, unfinishedJobs, wordCount } from "./applications.ts";
import { startNaru } from "./started-naru.ts";

const WAIT_MS_MAX = 60_000;
/** The jobs from this offset on are lost and replaced. */
const KEPT_JOB_COUNT = 7;

/** A release's checkout and its packages. */
export interface Release {
  readonly sources: string;
  readonly packages: typeof client & typeof listener & typeof streams;
}

interface Opened {
  readonly kafka: client.Kafka;
  readonly directory: string;
}

interface Loss {
  /** The subdirectory that is restored from a backup. */
  readonly restored: string;
  readonly beforeBackup: Step;
  readonly afterBackup: Step;
  readonly afterRestore: Step;
}

type Step = (kafka: client.Kafka) => Promise<unknown>;

/** Leaves a store that has counted a word which the restored changelog does not have. */
export async function loseChangelogRecords(release: Release, directory: string): Promise<void> {
  const count = async (kafka: client.Kafka, stateDirectory: string, keys: string[]) => {
    await kafka.producer().send(keys.map((key) => ({ topic: "words", key, value: "" })));

    const application = wordCount(release.packages, kafka, stateDirectory);
    await using running = application.streams;
    await running.start();
    await until(
      "a count",
      WAIT_MS_MAX,
      async () => (await application.countOf(keys.at(-1)!)) ?? undefined,
    );
  };

  await loseRecords(release, directory, {
    restored: "data",
    async beforeBackup(kafka) {
      await kafka.admin().createTopic({ name: "words" });
      await count(kafka, directory, ["kept"]);
    },
    afterBackup: (kafka) => count(kafka, directory, ["lost"]),
    afterRestore: (kafka) => count(kafka, newDirectory("other"), ["replacement", "later"]),
  });
}

export async function rebuildsStore({ kafka, directory }: Opened): Promise<void> {
  const application = wordCount({ ...client, ...streams }, kafka, directory);
  await using running = application.streams;
  await running.start();

  const counts = await Promise.all(
    ["kept", "lost", "replacement", "later"].map(application.countOf),
  );
  assert.deepEqual(counts, [1, null, 1, 1]);
}

/** Leaves offset metadata that lists completed jobs whose offsets now belong to other jobs. */
export async function loseCompletedJobs(release: Release, directory: string): Promise<void> {
  const send = (kafka: client.Kafka, length: number, value: string) =>
    kafka.producer().send(Array.from({ length }, () => ({ topic: "jobs", value })));

  await loseRecords(release, directory, {
    restored: "data/jobs-0",
    async beforeBackup(kafka) {
      await kafka.admin().createTopic({ name: "jobs" });
      await send(kafka, KEPT_JOB_COUNT, "kept");
    },
    async afterBackup(kafka) {
      await send(kafka, JOB_COUNT - KEPT_JOB_COUNT, "lost");

      const listeners = new release.packages.KafkaListeners(kafka);
      let startedCount = 0;
      listeners.listen("jobs", jobOptions, async (_, { offset }) => {
        startedCount += 1;
        if (unfinishedJobs.includes(offset)) await new Promise(() => {});
      });
      await listeners.start();
      await until("all jobs", WAIT_MS_MAX, () => startedCount === JOB_COUNT || undefined);
      await listeners.close({ timeoutMs: 2_000 });
    },
    afterRestore: (kafka) => send(kafka, JOB_COUNT - KEPT_JOB_COUNT, "replacement"),
  });
}

export async function processesReplacedJobs({ kafka }: Opened): Promise<void> {
  await kafka.producer().send({ topic: "jobs", value: "new" });

  const handled: number[] = [];
  await using listeners = new listener.KafkaListeners(kafka);
  listeners.listen("jobs", { ...jobOptions, concurrency: 1 }, (_, { offset }) => {
    handled.push(offset);
  });
  await listeners.start();
  await until("the new job", WAIT_MS_MAX, () => handled.includes(JOB_COUNT) || undefined);

  assert.deepEqual(handled, [...unfinishedJobs, 7, 8, 9, JOB_COUNT]);
}

/** Restarts the broker for each step, which raises the leader epochs. */
async function loseRecords(
  { sources, packages }: Release,
  directory: string,
  loss: Loss,
): Promise<void> {
  const run = async (step: Step): Promise<void> => {
    await using naru = await startNaru({ sources, directory });
    await using kafka = new packages.Kafka({ bootstrapServers: naru.bootstrapServers });
    await step(kafka);
  };
  const restored = path.join(directory, loss.restored);
  const backup = newDirectory("backup");

  await run(loss.beforeBackup);
  fs.cpSync(restored, backup, { recursive: true });
  await run(loss.afterBackup);

  fs.rmSync(restored, { recursive: true });
  fs.cpSync(backup, restored, { recursive: true });
  // With restored metadata, the first start reuses the leader epoch of the lost records.
  await run(async () => {});
  await run(loss.afterRestore);
}
