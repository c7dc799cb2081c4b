import type { ApiCall } from "@naru/connection";
import {
  codeOf,
  errorByCode,
  errors,
  isProtocolError,
  ProtocolError,
  type ErrorName,
} from "@naru/protocol";
import { isRetriable } from "../retry.ts";
import type { BrokerHealth } from "./broker-health.ts";
import type { BrokerView } from "./cluster-view.ts";
import { findCoordinatorCall } from "./find-coordinator-call.ts";
import type { Metadata } from "./metadata.ts";

/** The broker that coordinates a group or a transactional id. */
export interface Coordinator {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
}

/** The FindCoordinator key types. */
const keyTypes = { group: 0, "transactional id": 1 } as const;

/** The group id or transactional id whose coordinator is needed. */
export interface CoordinatorKey {
  readonly type: keyof typeof keyTypes;
  readonly id: string;
}

/** The part of `Cluster` that coordinator lookups use. */
interface CoordinatorCluster {
  readonly health: BrokerHealth;
  readonly metadata: Pick<Metadata, "brokers" | "learnBrokers">;
  refresh(topics: readonly string[]): Promise<unknown>;
  requestAny<RequestDraft, Response>(
    call: ApiCall<RequestDraft, Response>,
    request: RequestDraft,
  ): Promise<Response>;
  withRetries<T>(operation: string, attempt: () => Promise<T>, options: AttemptOptions): Promise<T>;
}

interface AttemptOptions {
  readonly signal?: AbortSignal | undefined;
  readonly timeoutMs?: number;
  /** Called with each retriable error, including those of the coordinator lookup. */
  readonly onRetry?: (error: unknown) => void;
  /** Returns whether an error code calls for a new lookup. Default: all but `BUSY_ERRORS`. */
  readonly mayHaveMoved?: (error: ErrorName) => boolean;
}

interface CachedLookup {
  readonly found: Promise<Coordinator>;
  /** -1 until the lookup has succeeded. */
  nodeId: number;
}

interface LastFound {
  readonly coordinator: Coordinator;
  /** Its entry among the unlisted brokers, if it has stayed in use. Each fencing has a new one. */
  keptAs?: BrokerView | undefined;
}

/** Errors that only the current coordinator returns. */
const BUSY_ERRORS: ReadonlySet<ErrorName> = new Set([
  "COORDINATOR_LOAD_IN_PROGRESS",
  "CONCURRENT_TRANSACTIONS",
  "UNSTABLE_OFFSET_COMMIT",
]);

/**
 * Finds coordinators, and caches each one until it moves or becomes unreachable. A fenced
 * coordinator stays in use while it is connected and has no successor, as a sole replica does.
 */
export class Coordinators {
  readonly #cluster: CoordinatorCluster;
  readonly #cache = new Map<string, CachedLookup>();
  /** The result of each key's last successful lookup. A failed request does not remove it. */
  readonly #lastFound = new Map<string, LastFound>();

  constructor(cluster: CoordinatorCluster) {
    this.#cluster = cluster;
  }

  /** Returns the cached coordinator, or sends FindCoordinator to any broker. */
  find(key: CoordinatorKey): Promise<Coordinator> {
    const name = nameOf(key);
    const cached = this.#cache.get(name);
    // A fenced broker may not know that it has been replaced.
    if (cached !== undefined && !this.#cluster.health.unlistedBrokers.has(cached.nodeId))
      return cached.found;

    const lookup = { found: this.#lookUpOrKeep(key), nodeId: -1 };
    this.#cache.set(name, lookup);
    lookup.found.then(
      ({ nodeId }) => (lookup.nodeId = nodeId),
      () => this.#cache.delete(name),
    );
    return lookup.found;
  }

  forget(key: CoordinatorKey): void {
    this.#cache.delete(nameOf(key));
  }

  /** Returns whether a fenced broker is still in use as a coordinator. */
  keeps(nodeId: number): boolean {
    const broker = this.#cluster.health.unlistedBrokers.get(nodeId);
    return broker !== undefined && this.#lastFound.values().some(({ keptAs }) => keptAs === broker);
  }

  /**
   * Rejects with a retriable error if the cluster omits this coordinator. Its committed offsets may
   * be outdated, because FindCoordinator does not show whether a successor has come and gone.
   */
  async requireListed(nodeId: number): Promise<void> {
    const { unlistedBrokers } = this.#cluster.health;
    // The broker may have rejoined since the last Metadata response.
    if (unlistedBrokers.has(nodeId)) await this.#cluster.refresh([]);
    if (!unlistedBrokers.has(nodeId)) return;

    throw new ProtocolError(
      "COORDINATOR_NOT_AVAILABLE",
      `broker ${nodeId}: the cluster no longer lists this coordinator, so its committed offsets ` +
        "may be outdated. Check that the broker is running and can reach the controller.",
    );
  }

  /**
   * Runs `attempt` with the coordinator, and retries with the new one if it moves. An attempt
   * reports the coordinator's error code by throwing a ProtocolError.
   */
  async with<T>(
    key: CoordinatorKey,
    attempt: (coordinator: Coordinator) => Promise<T>,
    options: AttemptOptions = {},
  ): Promise<T> {
    const { mayHaveMoved = (error) => !BUSY_ERRORS.has(error) } = options;
    const attemptOnce = async (): Promise<T> => {
      try {
        return await attempt(await this.find(key));
      } catch (error) {
        if (!isRetriable(error)) throw error;
        if (!isProtocolError(error) || mayHaveMoved(error.code)) this.forget(key);
        options.onRetry?.(error);
        throw error;
      }
    };
    return this.#cluster.withRetries(nameOf(key), attemptOnce, options);
  }

  async #lookUpOrKeep(key: CoordinatorKey): Promise<Coordinator> {
    try {
      const coordinator = await this.#lookUp(key);
      this.#lastFound.set(nameOf(key), { coordinator });
      return coordinator;
    } catch (error) {
      const hasNoSuccessor = isProtocolError(error) && error.code === "COORDINATOR_NOT_AVAILABLE";
      const last = this.#lastFound.get(nameOf(key));
      if (!hasNoSuccessor || last === undefined) throw error;

      const { health } = this.#cluster;
      const { nodeId } = last.coordinator;
      const isConnected = health.isUnlistedButConnected(nodeId);
      last.keptAs = isConnected ? health.unlistedBrokers.get(nodeId) : undefined;
      if (!isConnected) throw error;
      return last.coordinator;
    }
  }

  async #lookUp({ type, id }: CoordinatorKey): Promise<Coordinator> {
    const { metadata } = this.#cluster;
    const { found } = await this.#cluster.requestAny(findCoordinatorCall, {
      keyType: keyTypes[type],
      key: id,
    });
    const { nodeId, host, port, errorCode, errorMessage } = found ?? MISSING_KEY_RESULT;
    const error = errorByCode(errorCode);
    if (error === "NONE") {
      // The broker may have changed its address since the last Metadata response.
      const known = metadata.brokers.get(nodeId);
      if (known !== undefined) metadata.learnBrokers([{ ...known, host, port }]);
      return { nodeId, host, port };
    }

    const detail =
      errorMessage === null || errorMessage === "" ? errors[error].description : errorMessage;
    const advice = error === "COORDINATOR_NOT_AVAILABLE" ? ` ${adviceFor(type)}` : "";
    throw new ProtocolError(
      error,
      `${type} ${id}: the coordinator was not found, ${error}. ${detail}${advice}`,
    );
  }
}

/** A cluster with too few brokers cannot create the coordinator's internal topic. */
function adviceFor(type: CoordinatorKey["type"]): string {
  const topic = type === "group" ? "offsets.topic" : "transaction.state.log";
  return `Check that ${topic}.replication.factor does not exceed the number of running brokers.`;
}

function nameOf({ type, id }: CoordinatorKey): string {
  return `${type} ${id}`;
}

/** Substituted when a response omits the requested key. */
const MISSING_KEY_RESULT = {
  nodeId: -1,
  host: "",
  port: -1,
  errorCode: codeOf("UNKNOWN_SERVER_ERROR"),
  errorMessage: "It is missing from the broker's response.",
};
