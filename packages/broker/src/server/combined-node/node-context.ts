import type { Logger, Runtime } from "@naru/runtime";
import type { ParsedBrokerConfig } from "../../config/parse-broker-config.ts";
import type { NodeMetrics } from "../../metrics/node-metrics.ts";
import type { VoterEndpoint } from "../data-directory/format-directory.ts";
import type { ControllerAddress } from "../remote-controller/controller-address.ts";
import type { NodeSecurity } from "../security/node-security.ts";

const POLL_MS = 250;
const LOG_INTERVAL_MS = 15_000;

/** The state that the startup steps of a combined node share. */
export interface NodeContext {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly settings: ParsedBrokerConfig;
  readonly security: NodeSecurity;
  readonly metrics?: NodeMetrics | undefined;
  /** The data directory. */
  readonly path: string;
  /** The directory with the controller's log: `metadata.log.dir`, or else the data directory. */
  readonly metadataPath: string;
  /** The address at which other nodes reach this node's controller. */
  readonly endpoint: VoterEndpoint;
  readonly controllers: ControllerAddress;
  /** Aborted on shutdown, and if the controller exits during startup. */
  readonly signal: AbortSignal;
}

/**
 * Repeats an attempt until it returns an object. An attempt that returns a string is retried, and
 * the string is logged periodically and returned by /readyz. There is no deadline, because other
 * machines may start later.
 */
export async function poll<Result extends object>(
  context: Pick<NodeContext, "runtime" | "logger" | "signal" | "metrics">,
  goal: string,
  attempt: () => Promise<Result | string>,
): Promise<Result> {
  const { runtime, logger, signal, metrics } = context;
  const { clock } = runtime;

  for (let loggedMs = clock.monotonicMs(); ; await clock.after(POLL_MS, signal)) {
    const result = await attempt();
    signal.throwIfAborted();

    metrics?.setWaitingFor(typeof result === "string" ? `${goal}. ${result}` : undefined);
    if (typeof result !== "string") return result;

    if (clock.monotonicMs() - loggedMs < LOG_INTERVAL_MS) continue;
    logger.warn(`Waiting for ${goal}. ${result}`);
    loggedMs = clock.monotonicMs();
  }
}
