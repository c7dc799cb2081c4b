import type { TopicPartition } from "@naru/client";
import type { Listener } from "@naru/listener";
import type { SimulatedRandom } from "@naru/runtime/simulated";
import { STOP_REASON } from "./behaviours.ts";
import {
  partitionOf,
  type Assignment,
  type Control,
  type HandlerLog,
  type PartitionState,
} from "./handler-log.ts";

/** The probabilities of one step. A pause lasts for a few seconds. */
const PAUSE_PROBABILITY = 0.04;
const RESUME_PROBABILITY = 0.1;

/** Pauses and resumes the listener of one process, and tracks the state of its partitions. */
export class Operator {
  /** The most records that have waited in the listener's memory. */
  waitingCountMax = 0;
  readonly #listener: Listener;
  readonly #log: HandlerLog;
  readonly #assignments = new Map<string, Assignment>();
  /** The calls for single partitions since the last one for the whole listener. */
  readonly #controls = new Map<string, Control>();
  #listenerControl: Control;

  constructor(listener: Listener, log: HandlerLog) {
    this.#listener = listener;
    this.#log = log;
    this.#listenerControl = { isPaused: false, since: log.now() };

    listener.on("assigned", ({ partitions }) => {
      for (const name of partitions.map(partitionOf))
        this.#assignments.set(name, { began: log.now(), ended: undefined });
    });
    listener.on("revoked", ({ partitions }) => {
      for (const name of partitions.map(partitionOf)) {
        const assignment = this.#assignments.get(name);
        if (assignment !== undefined) assignment.ended = log.now();
        this.#assignments.delete(name);
      }
    });
  }

  stateOf(partition: TopicPartition): PartitionState {
    const name = partitionOf(partition);
    const control = this.#controls.get(name) ?? this.#listenerControl;
    return { assignment: this.#assignments.get(name), control };
  }

  /** Samples the listener's memory, and resumes the partitions that a record has stopped. */
  checkState(): void {
    const { waitingRecords = 0, stoppedPartitions } = this.#listener.state();
    this.waitingCountMax = Math.max(this.waitingCountMax, waitingRecords);

    for (const { topic, partition, reason } of stoppedPartitions)
      if (reason === STOP_REASON) this.#call("resume", [{ topic, partition }]);
  }

  /** Sometimes pauses or resumes the whole listener, or one of its partitions. */
  pauseOrResume(random: SimulatedRandom): void {
    const kind = random.next();
    if (kind >= PAUSE_PROBABILITY + RESUME_PROBABILITY) return;

    const assigned = this.#listener.state().assignedPartitions;
    const chosen = random.next() < 0.5 ? undefined : assigned[random.integer(assigned.length || 1)];
    this.#call(kind < PAUSE_PROBABILITY ? "pause" : "resume", chosen === undefined ? [] : [chosen]);
  }

  #call(method: "pause" | "resume", partitions: readonly TopicPartition[]): void {
    const control = { isPaused: method === "pause", since: this.#log.now() };
    if (partitions.length === 0) {
      this.#listenerControl = control;
      this.#controls.clear();
    }
    for (const each of partitions) this.#controls.set(partitionOf(each), control);

    this.#listener[method](...partitions);
  }
}
