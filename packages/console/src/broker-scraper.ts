import { messageOf, type Clock } from "@naru/runtime";
import { download } from "@naru/runtime/node";
import { HTTPException } from "hono/http-exception";
import type { BrokerMetrics } from "./api.ts";

const metricNames = {
  requestCount: "kafka_network_requestmetrics_totaltimems_count_total",
  requestMs: "kafka_network_requestmetrics_totaltimems",
  bytesIn: "kafka_server_brokertopicmetrics_bytesin_total",
  bytesOut: "kafka_server_brokertopicmetrics_bytesout_total",
  freeBytes: "naru_disk_free_bytes",
  sizeBytes: "naru_disk_size_bytes",
  syncSeconds: "naru_disk_sync_seconds",
  startTime: "process_start_time_seconds",
} as const;
const QUERY = Object.values(metricNames)
  .map((name) => `name[]=${name}`)
  .join("&");
const LIMITS = { maxBytes: 16 * 1024 * 1024, timeoutMs: 10_000 };
const CACHE_MS = 1_000;
/** An older scrape would give a long-term average instead of the current rate. */
const RATE_WINDOW_MS_MAX = 60_000;
const LOOPBACK = /^(localhost|::1|127(\.\d+){3})$/i;

interface Scrape {
  readonly atMs: number;
  /** Sample values by series, such as `name{label="value"}`. */
  readonly values: ReadonlyMap<string, number>;
}

/** Returns a broker's metrics URL. Throws if a remote broker binds it only to loopback. */
export function metricsUrlOf(
  advertisedHost: string,
  bound: { readonly host: string; readonly port: number },
): string {
  const isLocal = LOOPBACK.test(bound.host);
  if (isLocal && !LOOPBACK.test(advertisedHost))
    throw new HTTPException(502, {
      message:
        "The broker serves metrics only on its loopback address. Start it with --metrics-host.",
    });
  const host = isLocal ? bound.host : advertisedHost;
  return `http://${host.includes(":") ? `[${host}]` : host}:${bound.port}/metrics`;
}

/** Scrapes brokers while a page shows them, and derives rates from consecutive scrapes. */
export class BrokerScraper {
  readonly #clock: Clock;
  readonly #last = new Map<number, Scrape & { readonly metrics: BrokerMetrics }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  async read(nodeId: number, url: string): Promise<BrokerMetrics> {
    const last = this.#last.get(nodeId);
    if (last !== undefined && this.#clock.monotonicMs() - last.atMs < CACHE_MS) return last.metrics;

    const text = await download(`${url}?${QUERY}`, LIMITS).catch((cause: unknown) => {
      throw new HTTPException(502, {
        message: `Cannot read the broker's metrics at ${url}: ${messageOf(cause)}.`,
        cause,
      });
    });
    const values = new Map(
      Array.from(text.matchAll(/^(\w\S*) (\S+)$/gm), ([, series, value]) => [
        series!,
        Number(value),
      ]),
    );
    const scrape = { atMs: this.#clock.monotonicMs(), values };

    const isComparable =
      last !== undefined &&
      scrape.atMs - last.atMs < RATE_WINDOW_MS_MAX &&
      last.values.get(metricNames.startTime) === values.get(metricNames.startTime);
    const metrics = metricsOf(scrape, isComparable ? last : undefined);
    this.#last.set(nodeId, { ...scrape, metrics });
    return metrics;
  }
}

function metricsOf({ atMs, values }: Scrape, before: Scrape | undefined): BrokerMetrics {
  const rate = (series: string): number | null => {
    if (before === undefined) return null;
    const increase = (values.get(series) ?? 0) - (before.values.get(series) ?? 0);
    return (1_000 * increase) / (atMs - before.atMs);
  };

  const requests = [...values.keys()].flatMap((series) => {
    const request = /_count_total\{request="(\w+)"\}$/.exec(series)?.[1];
    // FetchConsumer and FetchFollower add up to Fetch.
    if (request === undefined || request === "Fetch") return [];
    const latencyAt = (quantile: string): number | null =>
      values.get(`${metricNames.requestMs}{request="${request}",quantile="${quantile}"}`) ?? null;
    return {
      request,
      perSecond: rate(series),
      medianMs: latencyAt("0.50"),
      p99Ms: latencyAt("0.99"),
    };
  });
  const syncs = ["segment", "journal"].flatMap(
    (file) => values.get(`${metricNames.syncSeconds}{file="${file}",quantile="0.99"}`) ?? [],
  );
  const [free, size] = [values.get(metricNames.freeBytes), values.get(metricNames.sizeBytes)];

  return {
    bytesInPerSecond: rate(metricNames.bytesIn),
    bytesOutPerSecond: rate(metricNames.bytesOut),
    diskUsedFraction: free === undefined || size === undefined ? null : 1 - free / size,
    syncP99Ms: syncs.length === 0 ? null : 1_000 * Math.max(...syncs),
    requests: requests.filter(({ medianMs }) => medianMs !== null),
  };
}
