import type { Cluster } from "@naru/client/tools";
import { apiVersionsCall, SOFTWARE } from "@naru/connection";
import { messageOf } from "@naru/runtime";
import type { Io } from "../io.ts";
import { readCommandConfig, type Services } from "../services.ts";
import type { HealthTarget } from "./configured-target.ts";
import type { HealthOptions } from "./health-options.ts";

/** Runs `health`. Returns 0 if all nodes are healthy, and 1 otherwise. */
export async function health(options: HealthOptions, services: Services, io: Io): Promise<number> {
  const { timeoutMs } = options;
  if (timeoutMs < 1) throw new Error("--timeout-ms must be at least 1.");

  const checks = (await targetsOf(options, services)).map(async ({ address, nodeId, settings }) => {
    const cluster = await services.connect(address, settings);
    const finished = new AbortController();
    const problem = await Promise.race([
      problemOf(cluster, nodeId).catch(messageOf),
      services.runtime.clock
        .after(timeoutMs, finished.signal)
        .then(() => `no response within ${timeoutMs} ms (--timeout-ms).`),
    ]);
    finished.abort();
    cluster.close();

    if (problem === undefined) io.out(`${address} is healthy.`);
    else io.err(`${address} is unhealthy: ${problem}`);
    return problem === undefined;
  });

  return (await Promise.all(checks)).includes(false) ? 1 : 0;
}

async function targetsOf(options: HealthOptions, services: Services): Promise<HealthTarget[]> {
  const { settings } = await readCommandConfig(options.commandConfig, services);
  if (options.configFromEnv || options.config !== undefined) {
    if (options.bootstrapServer !== undefined || options.nodeId !== undefined)
      throw new Error(
        "--bootstrap-server and --node-id cannot be used with --config or --config-from-env.",
      );
    const { configuredTarget } = await import("./configured-target.ts");
    return [await configuredTarget(options, settings, services)];
  }
  const servers = String(options.bootstrapServer ?? settings.bootstrapServers ?? "localhost:9092");
  return servers
    .split(",")
    .map((each) => ({ address: each.trim(), nodeId: options.nodeId, settings }));
}

/**
 * Returns why a node is unhealthy, or undefined. A broker responds only after it has started, and
 * ApiVersions needs no SASL credentials.
 */
async function problemOf(
  cluster: Cluster,
  nodeId: number | undefined,
): Promise<string | undefined> {
  if (nodeId === undefined) {
    await cluster.requestAny(apiVersionsCall, SOFTWARE);
    return undefined;
  }
  await cluster.refresh([]);
  return cluster.metadata.brokers.has(nodeId)
    ? undefined
    : `broker ${nodeId} is fenced or not registered.`;
}
