import type { Clock, Runtime, Timer } from "@naru/runtime";
import { CertificateMetrics } from "./certificate-metrics.ts";
import { ListenerMetrics } from "./listener-metrics.ts";
import { ProcessMetrics } from "./process-metrics.ts";
import { families, type Family } from "./prometheus-text.ts";
import { RequestMetrics } from "./request-metrics.ts";
import { StorageMetrics } from "./storage-metrics.ts";
import { TopicMetrics } from "./topic-metrics.ts";

/** The states of a node, with their numbers in Kafka's BrokerState metric. */
const states = {
  starting: 1,
  recovering: 2,
  running: 3,
  "in controlled shutdown": 6,
  "shutting down": 7,
} as const;
export type NodeState = keyof typeof states;

/** Quantiles cover between one and two windows. */
const WINDOW_MS = 30_000;

/** The metrics and the readiness of one broker or controller. */
export class NodeMetrics {
  readonly requests: RequestMetrics;
  readonly storage: StorageMetrics;
  readonly topics = new TopicMetrics();
  readonly listeners = new ListenerMetrics();
  readonly certificates = new CertificateMetrics();
  /** Components add their metrics here as they start. */
  readonly sources: { families(): Iterable<Family> }[];
  /** Returns whether the cluster metadata lists this broker as fenced or unregistered. */
  isFenced = (): boolean => false;
  /**
   * The time since a controller accepted a heartbeat. Readiness ignores it, because brokers keep
   * serving during a controller outage.
   */
  heartbeatAgeSeconds = (): number | undefined => undefined;
  readonly #process: ProcessMetrics;
  readonly #isBroker: boolean;
  #state: NodeState = "starting";
  #waitingFor: string | undefined;
  #timer: Timer | undefined;

  constructor(runtime: Runtime, node: { readonly dataDir: string; readonly isBroker: boolean }) {
    this.requests = new RequestMetrics(runtime.clock);
    this.storage = new StorageMetrics(runtime, node.dataDir);
    this.#process = new ProcessMetrics(runtime);
    this.#isBroker = node.isBroker;
    this.sources = [this.#process, this.storage, this.listeners, this.certificates, this.requests];
    this.#rotate(runtime.clock);
  }

  setState(state: NodeState): void {
    this.#state = state;
    this.#waitingFor = undefined;
  }

  /** Sets or clears the end of the sentence "Waiting for". A new state also clears it. */
  setWaitingFor(description: string | undefined): void {
    this.#waitingFor = description;
  }

  /** Explains `readiness` while the startup waits for another process. */
  get readinessDetail(): string | undefined {
    if (this.#state === "running" || this.#waitingFor === undefined) return undefined;
    return `Waiting for ${this.#waitingFor}`;
  }

  /** "ready", or the reason why the node is not ready. */
  get readiness(): string {
    if (this.#state !== "running") return this.#state;
    return this.isFenced() ? "fenced" : "ready";
  }

  *families(): Iterable<Family> {
    yield* families("", {
      naru_ready: ["1 while /readyz succeeds.", () => Number(this.readiness === "ready")],
      naru_controller_heartbeat_age_seconds: [
        "Time since a controller last accepted a heartbeat from this broker.",
        () => this.heartbeatAgeSeconds(),
      ],
      kafka_server_kafkaserver_brokerstate: [
        "1 starting, 2 recovering, 3 running, 6 in controlled shutdown, 7 shutting down.",
        () => (this.#isBroker ? states[this.#state] : undefined),
      ],
    });
    for (const source of this.sources) yield* source.families();
  }

  close(): void {
    this.#timer?.cancel();
    this.#process.close();
  }

  #rotate(clock: Clock): void {
    for (const each of [this.requests, this.storage, this.#process.eventLoopDelay]) each.rotate();
    this.#timer = clock.schedule(WINDOW_MS, () => this.#rotate(clock));
  }
}
