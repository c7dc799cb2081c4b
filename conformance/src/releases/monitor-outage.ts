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
  readonly untilMs: number;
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
  const report = JSON.parse(fs.readFileSync(file, "utf8")) as Report;
  const { untilMs, facts } = storedGroup(environment);
  assert.equal(facts.startsMs.length, 1);
  assert.partialDeepStrictEqual(facts, {
    state: "Empty",
    subscribedTopics: ["jobs"],
    coveredTopics: ["jobs"],
    outage: { alertedAs: "down" },
  });

  let nowMs = report.nowMs + MINUTE_MS;
  await using monitor = await startMonitor(current, environment, () => nowMs);
  for (let minute = 0; minute < 7; minute += 1, nowMs += MINUTE_MS) {
    await monitor.refresh();
    assert.deepEqual(monitor.group(GROUP_ID)?.outage, report.outage);
  }

  await monitor.close();
  const outage = { sinceMs: report.outage!.sinceMs, alertedAs: "down" };
  assert.partialDeepStrictEqual(storedGroup(environment), { untilMs, facts: { ...facts, outage } });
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

function storedGroup({ directory }: Environment): StoredGroup {
  using history = new DatabaseSync(path.join(directory, "history.sqlite"));
  const row = history.prepare("SELECT text FROM notes WHERE name = 'lives'").get()!;
  return new Map(JSON.parse(row["text"] as string) as [string, StoredGroup][]).get(GROUP_ID)!;
}
