import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { Kafka } from "@naru/client";
import { until } from "@naru/harness/waiting";
import * as current from "@naru/monitor";
import { nodeRuntime } from "@naru/runtime/node";

const MINUTE_MS = 60_000;
const GROUP_ID = "workers";

export interface Environment {
  readonly directory: string;
  readonly bootstrapServers: string;
}

/** The time of the release's last poll, and the outage that it reported. */
interface Report {
  readonly nowMs: number;
  readonly outage: current.GroupLag["outage"];
}

interface StoredGroup {
  readonly recoveredMs?: number;
  readonly kind?: string;
  readonly hasKeptUp?: boolean;
  readonly facts: { readonly startsMs: readonly number[]; readonly outage: object };
}

/** Runs a release's monitor while a group runs for an hour, stops, returns and stops again. */
export async function recordOutage(
  release: typeof current,
  kafka: Kafka,
  environment: Environment,
): Promise<void> {
  await kafka.admin().createTopic({ name: "jobs" });
  const offsets = [{ topic: "jobs", partition: 0, offset: 0 }];
  await kafka.admin().alterConsumerGroupOffsets(GROUP_ID, offsets);

  let nowMs = Date.now();
  await using monitor = await startMonitor(release, environment, () => nowMs);
  const advance = async (minutes: number): Promise<void> => {
    for (let minute = 0; minute < minutes; minute += 1) {
      nowMs += MINUTE_MS;
      await monitor.refresh();
    }
  };

  for (const activeMinutes of [65, 2]) {
    await advance(15);
    await using member = kafka.consumer({ groupId: GROUP_ID, topics: ["jobs"] });
    await until("an assignment", MINUTE_MS, async () => {
      await member.poll({ timeoutMs: 100 });
      return member.assignment()[0];
    });
    await advance(activeMinutes);
  }

  await kafka.producer().send({ topic: "jobs", value: "job" });
  await advance(12);

  const report: Report = { nowMs, outage: monitor.group(GROUP_ID)?.outage };
  assert.equal(report.outage?.health, "down");
  fs.writeFileSync(path.join(environment.directory, "outage.json"), JSON.stringify(report));
}

/** Checks that the current monitor continues the outage, and keeps the group's other fields. */
export async function assertOutageResumes(environment: Environment): Promise<void> {
  const file = path.join(environment.directory, "outage.json");
  const { nowMs, outage } = JSON.parse(fs.readFileSync(file, "utf8")) as Report;
  const { recoveredMs, kind, hasKeptUp, facts } = storedGroup(environment);
  assert.equal(typeof recoveredMs, "number");
  assert.deepEqual(facts.startsMs, [recoveredMs]);
  assert.partialDeepStrictEqual(facts, {
    state: "Empty",
    subscribedTopics: ["jobs"],
    coveredTopics: ["jobs"],
    outage: { alertedAs: "down", updatedMs: nowMs },
  });

  const updatedMs = nowMs + MINUTE_MS;
  await using monitor = await startMonitor(current, environment, () => updatedMs);
  await monitor.refresh();
  assert.deepEqual(monitor.group(GROUP_ID)?.outage, outage);

  await monitor.close();
  const expected = { recoveredMs, facts: { ...facts, outage: { updatedMs } } };
  const stored = storedGroup(environment);
  assert.partialDeepStrictEqual(stored, expected);
  assert.deepEqual([stored.kind, stored.hasKeptUp], [kind, hasKeptUp]);
}

/** Starts a monitor on the fixture's history, with a clock that the caller controls. */
export function startMonitor(
  version: typeof current,
  { directory, bootstrapServers }: Environment,
  nowMs: () => number,
  options: current.MonitorOptions = {},
): Promise<current.Monitor> {
  const runtime = nodeRuntime();
  runtime.clock.nowMs = nowMs;
  const history = path.join(directory, "history.sqlite");
  return version.startMonitor({ bootstrapServers, runtime }, { ...options, history });
}

export function storedGroup({ directory }: Pick<Environment, "directory">): StoredGroup {
  using history = new DatabaseSync(path.join(directory, "history.sqlite"));
  const row = history.prepare("SELECT text FROM notes WHERE name = 'lives'").get()!;
  return new Map(JSON.parse(row["text"] as string) as [string, StoredGroup][]).get(GROUP_ID)!;
}
