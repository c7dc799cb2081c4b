import { ConfigError } from "@naru/config";
import { advise, messageOf, type Logger, type Runtime } from "@naru/runtime";
import { serveText } from "@naru/runtime/node";
import type { ParsedBrokerConfig } from "../config/parse-broker-config.ts";
import { metricsRoutes } from "../metrics/metrics-routes.ts";
import { NodeMetrics } from "../metrics/node-metrics.ts";
import { addressOf } from "./broker-options.ts";
import { dataPathOf } from "./opened-data.ts";

/** The HTTP server of `naru.metrics.port`. It runs from before recovery until after shutdown. */
export interface MetricsEndpoint {
  readonly metrics: NodeMetrics;
  readonly url: string;
  /** The node's settings with the bound port, which the console reads with DescribeConfigs. */
  readonly settings: ParsedBrokerConfig;
  close(): Promise<void>;
}

/** Starts the endpoint. Resolves to undefined if metrics are disabled. */
export async function openMetricsEndpoint(
  runtime: Runtime,
  logger: Logger,
  settings: ParsedBrokerConfig,
): Promise<MetricsEndpoint | undefined> {
  const { config, layers } = settings;
  const [host, port] = [config.naruMetricsHost, config.naruMetricsPort];
  if (port === null) {
    if (layers.staticConfig.has("naru.metrics.host"))
      advise(
        { logger },
        "NARU_CONFIGURATION",
        "naru.metrics.host has no effect without naru.metrics.port (--metrics-port).",
      );
    return undefined;
  }

  const isBroker = config.processRoles.includes("broker");
  const metrics = new NodeMetrics(runtime, { dataDir: dataPathOf(config), isBroker });
  const server = await serveText({
    host: layers.staticConfig.has("naru.metrics.host") ? host : "localhost",
    port,
    respond: metricsRoutes(metrics, host),
    onError: (error) => logger.error(`A metrics request failed: ${messageOf(error)}`),
  }).catch((cause: unknown) => {
    metrics.close();
    const problem =
      `Cannot serve metrics on ${addressOf(host, port)}: ${messageOf(cause)}. ` +
      "Change naru.metrics.port (--metrics-port) or naru.metrics.host (--metrics-host).";
    throw new ConfigError([{ key: "naru.metrics.port", problem }], { cause });
  });

  const isWildcard = ["", "0.0.0.0", "::"].includes(host);
  const url = `http://${addressOf(isWildcard ? "localhost" : host, server.port)}/metrics`;
  logger.info(`Serving ${url}, /healthz and /readyz.`);

  const staticConfig = new Map(layers.staticConfig).set("naru.metrics.port", String(server.port));
  return {
    metrics,
    url,
    settings: { ...settings, layers: { ...layers, staticConfig } },
    close: () => {
      metrics.close();
      return server.close();
    },
  };
}
