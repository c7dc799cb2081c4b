import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { Kafka } from "@naru/client";
import { until } from "@naru/harness/waiting";
import * as current from "@naru/monitor";
import { startMonitor, type Environment } from "./monitor-outage.ts";

const MINUTE_MS = 60_000;
/** A group that had a member, and has exceeded the default limit. */
const LATE_GROUP_ID = "workers";
/** A group that was never seen active, and is within its own limit. */
const WAITING_GROUP_ID = "reports";
const LIMIT_MINUTES = 30;
const WAITED_MINUTES = 20;
const alertAfter = ["10m", `${WAITING_GROUP_ID}=${LIMIT_MINUTES}m`];

/** The time of the release's last poll, and the outage that it reported. */
interface Report {
  readonly nowMs: number;
  readonly outage: current.GroupLag["outage"];
}

interface StoredGroup {
  readonly facts: {
    readonly limitTimers: { readonly keepsDefault: boolean; readonly backlogs: object };
  };
}

/** Runs a release's monitor with alert limits while two groups leave their records unconsumed. */
export async function recordLimitWaits(
  release: typeof current,
  kafka: Kafka,
  environment: Environment,
): Promise<void> {
  await kafka.admin().createTopic({ name: "jobs" });
  const offsets = [{ topic: "jobs", partition: 0, offset: 0 }];
  for (const groupId of [LATE_GROUP_ID, WAITING_GROUP_ID])
    await kafka.admin().alterConsumerGroupOffsets(groupId, offsets);

  // A commit in the ten minutes before the monitor's first poll would count as activity.
  let nowMs = Date.now() + 15 * MINUTE_MS;
  await using monitor = await startMonitor(release, environment, () => nowMs, { alertAfter });
  const advance = async (minutes: number): Promise<void> => {
    for (let minute = 0; minute < minutes; minute += 1) {
      nowMs += MINUTE_MS;
      await monitor.refresh();
    }
  };

  {
    await using member = kafka.consumer({ groupId: LATE_GROUP_ID, topics: ["jobs"] });
    await until("an assignment", MINUTE_MS, async () => {
      await member.poll({ timeoutMs: 100 });
      return member.assignment()[0];
    });
    await advance(2);
  }

  // With timestamps in the future, only the stored checkpoints show how long the records waited.
  const job = { topic: "jobs", value: "job", timestamp: nowMs + (LIMIT_MINUTES + 5) * MINUTE_MS };
  await kafka.producer().send(job);
  await advance(1);
  await kafka.producer().send(job);
  await advance(WAITED_MINUTES);

  const report: Report = { nowMs, outage: monitor.group(LATE_GROUP_ID)?.outage };
  assert.equal(report.outage?.health, "down");
  fs.writeFileSync(path.join(environment.directory, "limits.json"), JSON.stringify(report));
}

/** Checks that the current monitor continues one group's outage and the other group's wait. */
export async function assertLimitWaitsResume(environment: Environment): Promise<void> {
  const file = path.join(environment.directory, "limits.json");
  const report = JSON.parse(fs.readFileSync(file, "utf8")) as Report;
  const written = storedBacklogs(environment);

  let nowMs = report.nowMs + MINUTE_MS;
  await using monitor = await startMonitor(current, environment, () => nowMs, { alertAfter });
  await monitor.refresh();
  assert.deepEqual(monitor.group(LATE_GROUP_ID)?.outage, report.outage);

  const dueMs = report.nowMs + (LIMIT_MINUTES - WAITED_MINUTES) * MINUTE_MS;
  nowMs = dueMs - 1_000;
  await monitor.refresh();
  assert.equal(monitor.group(WAITING_GROUP_ID)?.outage, undefined);

  nowMs = dueMs;
  await monitor.refresh();
  assert.ok(monitor.group(WAITING_GROUP_ID)?.outage, "the wait restarted with the monitor");

  await monitor.close();
  assert.deepEqual(storedBacklogs(environment), written);
}

/** Returns the stored backlogs of both groups. Throws if a group is not under its expected key. */
function storedBacklogs({ directory }: Environment): object[] {
  using history = new DatabaseSync(path.join(directory, "history.sqlite"));
  const select = history.prepare("SELECT text FROM notes WHERE name = ?");

  return Object.entries({ lives: LATE_GROUP_ID, limits: WAITING_GROUP_ID }).map(
    ([key, groupId]) => {
      const groups = JSON.parse(select.get(key)!["text"] as string) as [string, StoredGroup][];
      const { keepsDefault, backlogs } = new Map(groups).get(groupId)!.facts.limitTimers;
      return { keepsDefault, backlogs };
    },
  );
}
