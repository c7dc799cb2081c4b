import type { BrokerConnection } from "@naru/connection";
import type { Clock, Timer } from "@naru/runtime";
import { quorumFamilies, type VoterProgress } from "../metrics/quorum-metrics.ts";
import type { NodeContext } from "./combined-node/node-context.ts";
import { dataPathOf } from "./opened-data.ts";
import { ControllerAddress, serverOf } from "./remote-controller/controller-address.ts";
import { describeQuorum, type QuorumDescription } from "./remote-controller/find-quorum.ts";
import { SharedConnection } from "./shared-connection.ts";

const INTERVAL_MS = 2_000;
const RETRY_BACKOFF_MS = 500;
/** Maximum age of a description, and of a voter's last catch-up. Voters fetch every 500 ms. */
const RECENT_MS = 5_000;

/** The voters as the leader last described them. */
export interface QuorumView {
  /** Sorted by node ID. */
  readonly voters: readonly (VoterProgress & { readonly address: string | undefined })[];
  /** The leader's clock when it responded. */
  readonly leaderTimeMs: number;
  /** The time since the request was sent. */
  readonly ageMs: number;
  /** For how long the same node had been seen to lead. */
  readonly leaderTenureMs: number;
}

/** Polls the leader of the metadata quorum, and exports the state of the voters as metrics. */
export class QuorumMonitor {
  readonly #clock: Clock;
  readonly #address: ControllerAddress;
  /** Stays open, because a leader whose certificate has expired cannot be connected to again. */
  readonly #connection: SharedConnection;
  #latest: { readonly quorum: QuorumDescription; readonly sentMs: number } | undefined;
  #leaderSinceMs = 0;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(node: Pick<NodeContext, "runtime" | "logger" | "settings" | "security" | "metrics">) {
    const { runtime, logger, settings, metrics } = node;
    const { config } = settings;
    const path = dataPathOf(config);
    const security = node.security.listeners.toControllers;

    this.#clock = runtime.clock;
    this.#address = new ControllerAddress({ runtime, logger, config, path, security });
    this.#connection = new SharedConnection((signal) => this.#address.connect(signal));

    metrics?.sources.push({ families: () => quorumFamilies(this.view?.voters) });
    void this.#poll();
  }

  /** Undefined unless a leader has responded recently. */
  get view(): QuorumView | undefined {
    if (this.#latest === undefined) return undefined;
    const { quorum, sentMs } = this.#latest;
    const ageMs = this.#clock.monotonicMs() - sentMs;
    if (ageMs > RECENT_MS) return undefined;

    const leaderTimeMs = Math.max(...quorum.voters.map((voter) => voter.lastFetchTimestamp));
    const voters = quorum.voters
      .toSorted((a, b) => a.replicaId - b.replicaId)
      .map(({ replicaId: nodeId, logEndOffset, lastCaughtUpTimestamp }) => ({
        nodeId,
        isInSync: nodeId === quorum.leaderId || leaderTimeMs - lastCaughtUpTimestamp <= RECENT_MS,
        lagRecords: logEndOffset < 0 ? undefined : Math.max(0, quorum.highWatermark - logEndOffset),
        address: this.#addressOf(nodeId, quorum),
      }));

    return { voters, leaderTimeMs, ageMs, leaderTenureMs: sentMs - this.#leaderSinceMs };
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#connection.close();
  }

  #addressOf(voterId: number, { nodes }: QuorumDescription): string | undefined {
    const listenerName = this.#address.config.controllerListenerNames[0]?.toUpperCase();
    const listeners = nodes.find(({ nodeId }) => nodeId === voterId)?.listeners;
    const endpoint = listeners?.find(({ name }) => name === listenerName);
    return endpoint && serverOf(endpoint);
  }

  async #poll(): Promise<void> {
    let connection: BrokerConnection | undefined;
    let delayMs = INTERVAL_MS;

    try {
      connection = await this.#connection.get();
      const sentMs = this.#clock.monotonicMs();
      const quorum = await describeQuorum(connection, { timeoutMs: RECENT_MS });

      if (quorum.leaderId !== this.#latest?.quorum.leaderId) this.#leaderSinceMs = sentMs;
      this.#latest = { quorum, sentMs };
      await this.#address.updateVoters(quorum.nodes.map(({ listeners }) => listeners));
    } catch {
      // The next connection goes to the next controller. The broker logs an outage itself.
      connection?.close();
      delayMs = RETRY_BACKOFF_MS;
    }

    if (!this.#isClosed) this.#timer = this.#clock.schedule(delayMs, () => void this.#poll());
  }
}
