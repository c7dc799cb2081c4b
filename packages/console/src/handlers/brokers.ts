import { withFallback } from "@naru/client/tools";
import type { BrokerMetrics, BrokerRow, ConfigRow } from "../api.ts";
import type { HandlerContext } from "../handler-context.ts";
import { metricsUrlOf } from "../broker-scraper.ts";
import { CALL_TIMEOUT } from "../caller.ts";

export async function brokers({ view, caller }: HandlerContext): Promise<BrokerRow[]> {
  await caller.disks.update(view.brokers.keys());
  const partitions = view.topics().flatMap(({ logs }) => logs.map((log) => log.view));
  return Array.from(view.brokers.values(), ({ nodeId, host, port, rack }) => {
    const { bytes, usableBytes, failure } = caller.disks.of(nodeId);
    return {
      nodeId,
      address: `${host}:${port}`,
      rack,
      bytes,
      usableBytes,
      failure,
      leaders: partitions.filter(({ leaderId }) => leaderId === nodeId).length,
      replicas: partitions.filter(({ replicas }) => replicas.includes(nodeId)).length,
    };
  }).sort((a, b) => a.nodeId - b.nodeId);
}

/** Reads the metrics port with the caller's client, so that the broker authorizes the caller. */
export async function brokerMetrics({
  input,
  view,
  caller,
}: HandlerContext): Promise<BrokerMetrics | null> {
  const broker = view.brokers.get(Number(input.text("name")));
  if (broker === undefined) return null;
  const [config] = await caller.admin.describeConfigs(
    [{ type: "broker", name: String(broker.nodeId) }],
    CALL_TIMEOUT,
  );
  const valueOf = (key: string): string => config!.entries.get(key)?.value ?? "";
  const port = Number(valueOf("naru.metrics.port"));
  if (!(port > 0)) return null;
  return caller.scraper.read(
    broker.nodeId,
    metricsUrlOf(broker.host, { host: valueOf("naru.metrics.host"), port }),
  );
}

/** Returns the configuration of a topic or broker, with non-default entries first. */
export async function configs({ input, caller }: HandlerContext): Promise<ConfigRow[]> {
  const resource = { type: input.choice("type", ["topic", "broker"]), name: input.text("name") };
  const [config] = await withFallback(
    caller.admin.describeConfigs([resource], { includeDocumentation: true, ...CALL_TIMEOUT }),
    () => caller.admin.describeConfigs([resource], CALL_TIMEOUT),
  );
  return [...config!.entries.values()]
    .sort((a, b) => Number(a.isDefault) - Number(b.isDefault) || (a.name < b.name ? -1 : 1))
    .map(({ name, value, source, isSensitive, documentation }) => ({
      name,
      source,
      isSensitive,
      value: isSensitive ? null : value,
      // Apache Kafka's descriptions contain HTML tags, which the page would show literally.
      documentation: documentation?.replace(/<\/?[a-z][^<>]*>/g, "") ?? null,
    }));
}
