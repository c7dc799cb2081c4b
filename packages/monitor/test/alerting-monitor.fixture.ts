import type { Cluster } from "@naru/client/tools";
import { silentLogger } from "@naru/runtime";
import type { AlertText } from "../src/alerts/alert-message.ts";
import type { History } from "../src/history.ts";
import { settingsOf, type MonitorOptions } from "../src/monitor-options.ts";
import { Monitor } from "../src/monitor.ts";

export const INTERVAL_MS = 30_000;

/** Starts a monitor with one receiver. `notes` stands for the history file, across restarts. */
export async function startAlertingMonitor(
  cluster: Cluster,
  onMessage: (alerts: readonly AlertText[]) => void,
  notes = new Map<string, string>(),
  options: MonitorOptions = {},
  add: History["add"] = () => {},
): Promise<Monitor> {
  const monitor = new Monitor({
    cluster,
    settings: settingsOf({ intervalMs: INTERVAL_MS, logger: silentLogger, ...options }),
    receivers: [{ name: "test", send: async ({ alerts }) => onMessage(alerts) }],
    openHistory: () => ({
      notices: [],
      add,
      trim: () => false,
      read: () => ({ stepMs: INTERVAL_MS, points: [] }),
      kept: (name) => notes.get(name),
      keep: (name, text) => void notes.set(name, text),
      close() {},
    }),
    afterLook() {},
    async release() {},
  });
  await monitor.nextLook();
  return monitor;
}
