import type { ListenerRecord } from "@naru/listener";

const DELIVERY_COUNT_LIMIT = 5;
/** Maximum fraction of an outage's backlog that restarts may lose. */
const BACKLOG_LOSS_MAX = 0.25;

/** A job's scripted behaviour and its current state. */
export interface JobEntry {
  readonly id: string;
  readonly topic: string;
  readonly durationMs: number;
  /** How many more times the job crashes its process. */
  crashCount: number;
  /** `topic-partition@offset`, once the broker has acknowledged the job. */
  location?: string;
  isFinished?: true;
  /** The number of interruptions before the job was sent. */
  readonly priorInterruptions: number;
}

type RecordLocation = Pick<ListenerRecord, "topic" | "partition" | "offset">;

/** Formats the position of a record. */
export function positionOf({ topic, partition, offset }: RecordLocation): string {
  return `${topic}-${partition}@${offset}`;
}

/**
 * Accounts for every job. Reporting a job as abandoned would excuse any loss, so the ledger also
 * checks that each used delivery attempt has a cause, and that an outage loses little of its
 * backlog.
 */
export class Ledger {
  readonly findings = new Set<string>();
  readonly entries = new Map<string, JobEntry>();
  /** The jobs sent at the start of each outage. */
  readonly backlogs: JobEntry[][] = [];
  /** Shutdowns, crashes and broker failures so far. Processes that close together count once. */
  interruptionCount = 0;
  /** The interruption count at which each job was reported as abandoned, by record position. */
  readonly #abandoned = new Map<string, number>();
  #ongoingCount = 0;

  /** Counts an interruption, which also affects the jobs that are sent while it lasts. */
  async interrupt(work: () => Promise<unknown>): Promise<void> {
    this.interruptionCount += 1;
    this.#ongoingCount += 1;
    await work();
    this.#ongoingCount -= 1;
  }

  add(job: Pick<JobEntry, "topic" | "durationMs" | "crashCount">): JobEntry {
    const priorInterruptions = this.interruptionCount - this.#ongoingCount;
    const entry = { ...job, id: `job-${this.entries.size}`, priorInterruptions };
    this.entries.set(entry.id, entry);
    return entry;
  }

  /** The acknowledged jobs that are neither handled, dead-lettered nor reported. */
  get unaccounted(): JobEntry[] {
    return [...this.entries.values()].filter(
      ({ location, isFinished }) =>
        location !== undefined && !isFinished && !this.#abandoned.has(location),
    );
  }

  abandon(location: string): void {
    if (!this.#abandoned.has(location)) this.#abandoned.set(location, this.interruptionCount);
  }

  onBrokerLog(line: string): void {
    const [, partition, ranges] = /count\.limit in (\S+), offsets ([\d, -]+)/.exec(line) ?? [];
    for (const range of ranges?.split(", ") ?? []) {
      const [first = 0, last = first] = range.split("-").map(Number);
      for (let offset = first; offset <= last; offset += 1) this.abandon(`${partition}@${offset}`);
    }
  }

  /**
   * Checks the used delivery attempts. Each interruption may use one, and all pauses together one
   * more.
   */
  checkDeliveries(
    entry: JobEntry,
    usedCount: number,
    interruptionCount = this.interruptionCount,
  ): void {
    const causeCount = interruptionCount - entry.priorInterruptions;
    if (usedCount <= causeCount + 1) return;
    this.findings.add(
      `wasted delivery: ${entry.id} used ${usedCount} in ${causeCount} interruptions`,
    );
  }

  /** Runs the final checks at the end of the simulation. */
  runFinalChecks(): void {
    for (const { id, location } of this.unaccounted)
      this.findings.add(`lost job: ${id}, ${location}`);
    for (const entry of this.entries.values()) {
      const abandonedAt = this.#abandoned.get(entry.location ?? "");
      if (abandonedAt !== undefined) this.checkDeliveries(entry, DELIVERY_COUNT_LIMIT, abandonedAt);
    }
    for (const backlog of this.backlogs) {
      const { length } = backlog.filter(({ isFinished }) => !isFinished);
      if (length <= backlog.length * BACKLOG_LOSS_MAX) continue;
      this.findings.add(`lost backlog: ${length} of ${backlog.length} jobs`);
    }
  }
}
