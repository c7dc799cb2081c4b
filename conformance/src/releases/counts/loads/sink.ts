import type { Random } from "@naru/runtime";
import type { InputRecord } from "./input.ts";
import type { Ledger } from "./ledger.ts";
import type { Load } from "./load.ts";

const FAILURE_MS = 2;

/** Virtual time, which counts from the start of the input. */
export interface Timeline {
  nowMs(): number;
  sleep(durationMs: number): Promise<void>;
}

/** The database that the handlers of all members write to. A call writes all records or none. */
export class Sink {
  handlerCalls = 0;
  failedCalls = 0;
  /** Resolves when the slow call, if it has started, has written its records. */
  slowCall: Promise<void> | undefined;
  readonly #load: Load;
  readonly #ledger: Ledger;
  readonly #time: Timeline;
  readonly #random: Random;

  constructor(load: Load, ledger: Ledger, time: Timeline, random: Random) {
    this.#load = load;
    this.#ledger = ledger;
    this.#time = time;
    this.#random = random;
  }

  /** Runs one handler call. */
  async write(records: readonly InputRecord[]): Promise<void> {
    const { handler, slowCall } = this.#load;
    this.handlerCalls += 1;

    if (this.#isUnavailable() || records.some(({ isBad }) => isBad)) {
      this.failedCalls += 1;
      await this.#time.sleep(FAILURE_MS);
      throw new Error("The write failed.");
    }

    if (slowCall && this.slowCall === undefined && this.#time.nowMs() >= slowCall.atMs) {
      this.failedCalls += 1;
      this.slowCall = this.#writeLate(records, slowCall.durationMs);
      return this.slowCall;
    }

    await this.#time.sleep(handler.callMs + handler.recordMs * records.length);
    for (const record of records) this.#ledger.write(record, this.#time.nowMs());
  }

  async #writeLate(records: readonly InputRecord[], durationMs: number): Promise<void> {
    await this.#time.sleep(durationMs);

    // Only the last record of each key remains in the table.
    const lastByKey = new Map(records.map((record) => [record.key, record]));
    for (const record of lastByKey.values()) this.#ledger.writeLate(record);
  }

  #isUnavailable(): boolean {
    const { outage, flakyFraction = 0 } = this.#load;
    if (this.#random.next() < flakyFraction) return true;
    if (outage === undefined) return false;

    const sinceMs = this.#time.nowMs() - outage.atMs;
    return sinceMs >= 0 && sinceMs < outage.durationMs;
  }
}
