import { clusterBehind, Kafka, type KafkaOptions } from "@naru/client/tools";
import { heapLimitBytes } from "@naru/runtime/node";
import { settingsOf, type MonitorOptions } from "../monitor-options.ts";
import { Monitor } from "../monitor.ts";
import { HistoryFile } from "./history-file.ts";
import { metricsPusher } from "./push-metrics.ts";
import { openReceiver } from "./receivers.ts";
import { historyFileOf } from "./state-directory.ts";

/**
 * Starts monitoring the lag of every consumer group in a cluster (Kafka 3.0 or later):
 *
 *     await using monitor = await startMonitor({ bootstrapServers: "localhost:9092" });
 *     monitor.group("email-send-group")?.health;
 *
 * Resolves after the first poll. If no broker responds, `monitor.status` reports the failure and
 * the monitor keeps retrying. The monitor keeps the process alive until it is closed. Throws a
 * ConfigError for invalid options.
 *
 * @example
 * ```ts
 * import { startMonitor } from "naru/monitor";
 *
 * const monitor = await startMonitor({ bootstrapServers: "localhost:9092" });
 * for (const { groupId, health } of monitor.groups()) console.log(groupId, health);
 * ```
 */
export async function startMonitor(
  client: Kafka | KafkaOptions,
  options: MonitorOptions = {},
): Promise<Monitor> {
  const settings = settingsOf(options);
  const kafka = "admin" in client ? client : new Kafka({ clientId: "naru-monitor", ...client });
  const cluster = clusterBehind(kafka);
  const { clock } = kafka.runtime;
  const { history, intervalMs } = settings;

  const monitor = new Monitor({
    cluster,
    settings,
    heapBytes: heapLimitBytes(),
    receivers: settings.alert.map((text) => openReceiver(text, clock)),
    openHistory: (clusterId) => {
      const file = history === true ? historyFileOf(clusterId, cluster.bootstrapServers) : history;
      return typeof file === "string" ? new HistoryFile(file, { intervalMs }) : undefined;
    },
    afterLook: metricsPusher(settings, clock, settings.logger ?? kafka.logger),
    release: () => (kafka === client ? Promise.resolve() : kafka.close()),
  });

  await monitor.nextLook();
  return monitor;
}
