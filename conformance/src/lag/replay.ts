import { Kafka } from "@naru/client";
import { clusterBehind } from "@naru/client/tools";
import { BROKER, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import type { GroupLag } from "@naru/monitor";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime, type SimulatedNode } from "@naru/runtime/simulated";
import { settingsOf } from "../../../packages/monitor/src/monitor-options.ts";
import { Monitor } from "../../../packages/monitor/src/monitor.ts";
import { END_MINUTE, type Trace } from "./trace.ts";
import { RESTRICTED_CLIENT, TracedBroker } from "./traced-broker.ts";
import { REPLAY_START_MS } from "./traced-log.ts";

/** What a monitor reported for a group at one poll. */
export interface Report extends GroupLag {
  readonly minute: number;
  /** Whether this was the monitor's only poll, as in `naru lag --once`. */
  readonly isOnce: boolean;
  /** Whether the monitor could not read `__consumer_offsets`. */
  readonly isRestricted: boolean;
}

export interface Replay {
  readonly reports: Report[];
  /** The groups for which a monitor sent an alert. */
  readonly alertedGroups: Set<string | null>;
}

type Run = Pick<Report, "minute" | "isOnce" | "isRestricted">;

const ONCE_MINUTES = [4, 6, 8, 10, 12, 14, 15.5];

/** Runs monitors against the traces in virtual time, both continuously and for single polls. */
export async function replay(traces: readonly Trace[]): Promise<Replay> {
  const sim = simulatedRuntime({ seed: 1 });
  const machine = sim.node("monitor");
  const results: Replay = { reports: [], alertedGroups: new Set() };
  const runs = [false, true].flatMap((isRestricted) => [
    { minute: 1, isOnce: false, isRestricted },
    ...ONCE_MINUTES.map((minute) => ({ minute, isOnce: true, isRestricted })),
  ]);

  await sim.run(async () => {
    await machine.clock.after(REPLAY_START_MS - machine.clock.nowMs());
    await startBrokerOn(sim.node(BROKER), {}, new TracedBroker(traces, machine.clock).imitation);
    await Promise.all(runs.map((run) => runMonitor(machine, run, results)));
  });
  return results;
}

async function runMonitor(runtime: SimulatedNode, run: Run, results: Replay): Promise<void> {
  const minute = (): number => (runtime.clock.nowMs() - REPLAY_START_MS) / 60_000;
  await runtime.clock.after(Math.round((run.minute - minute()) * 60_000));

  const clientId = run.isRestricted ? RESTRICTED_CLIENT : "monitor";
  const kafka = new Kafka({ bootstrapServers: `${BROKER}:9092`, clientId, runtime });
  await using monitor = new Monitor({
    cluster: clusterBehind(kafka),
    settings: settingsOf({ logger: silentLogger }),
    receivers: [
      {
        name: "replay",
        async send({ alerts }) {
          for (const { groupId } of alerts) results.alertedGroups.add(groupId);
        },
      },
    ],
    openHistory: () => undefined,
    afterLook() {},
    release: () => kafka.close(),
  });

  do {
    await monitor.nextLook();
    const { isUp, notices } = monitor.status;
    if (!isUp || notices.some(({ kind }) => kind === "brokerFailed"))
      throw new Error(`The replay failed: ${JSON.stringify(monitor.status)}`);
    results.reports.push(
      ...monitor.groups().map((each) => ({ ...each, ...run, minute: minute() })),
    );
  } while (!run.isOnce && minute() < END_MINUTE - 0.25);
}
