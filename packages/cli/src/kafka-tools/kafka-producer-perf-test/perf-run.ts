import type { Producer } from "@naru/client";
import { messageOf, type Clock } from "@naru/runtime";
import type { Io } from "../../io.ts";
import { SendStats } from "./send-stats.ts";

/** The bytes after which the tool yields to the event loop, to send requests and read responses. */
const SLICE_BYTES = 128 * 1_024;
/** The overhead counted per record, so that tiny records cannot accumulate by the million. */
const RECORD_OVERHEAD_BYTES = 64;
const ERROR_LINES_MAX = 100;

export interface PerfPlan {
  readonly topic: string;
  readonly recordCount: number;
  /** Negative for no limit. */
  readonly recordsPerSecond: number;
  readonly warmUpCount: number;
  readonly reportEveryMs: number;
  /** Duration of each transaction, or undefined if transactions are disabled. */
  readonly transactionMs: number | undefined;
  readonly valueOf: (index: number) => Uint8Array;
}

/** One run of the tool. As in Kafka, latency is measured from `send` in whole milliseconds. */
export class PerfRun {
  readonly #plan: PerfPlan;
  readonly #clock: Clock;
  readonly #io: Io;
  readonly #total: SendStats;
  readonly #errors = new Set<string>();
  #window: SendStats;
  #steadyStats: SendStats | undefined;
  #hasReportedSteady = false;
  #sentCount = 0;
  #inFlightBytes = 0;

  constructor(plan: PerfPlan, clock: Clock, io: Io) {
    this.#plan = plan;
    this.#clock = clock;
    this.#io = io;
    this.#total = new SendStats(this.#nowMs());
    this.#window = new SendStats(this.#nowMs());
  }

  /** Sends all records, and prints the summary. Returns 1 if a record has failed. */
  async run(producer: Producer, stop: AbortSignal): Promise<number> {
    const { recordCount, transactionMs } = this.#plan;
    const bufferBytes = producer.metrics()["buffer-total-bytes"];
    const shouldContinue = (): boolean => this.#sentCount < recordCount && !stop.aborted;
    const sendFor = async (ms: number, sender: Pick<Producer, "send">): Promise<void> => {
      const untilMs = this.#nowMs() + ms;
      while (shouldContinue() && this.#nowMs() <= untilMs)
        await this.#sendSlice(sender, bufferBytes);
    };
    if (transactionMs === undefined) await sendFor(Infinity, producer);
    else
      while (shouldContinue())
        await producer.transaction((transaction) => sendFor(transactionMs, transaction));
    if (stop.aborted) await producer.close({ timeoutMs: 1_000 });
    await producer.flush();
    this.#io.out(this.#total.totalLine(this.#nowMs(), "records"));
    if (this.#steadyStats !== undefined)
      this.#io.out(this.#steadyStats.totalLine(this.#nowMs(), "steady state records"));
    return this.#errors.size > 0 ? 1 : 0;
  }

  #sendSlice(sender: Pick<Producer, "send">, bufferBytes: number): Promise<void> {
    const { recordCount, recordsPerSecond } = this.#plan;
    const nowMs = this.#nowMs();
    const dueCount =
      recordsPerSecond < 0
        ? Infinity
        : 1 + ((nowMs - this.#total.startMs) * recordsPerSecond) / 1_000;
    const untilCount = Math.min(recordCount, Math.floor(dueCount));
    const untilBytes = this.#inFlightBytes + SLICE_BYTES;
    while (this.#sentCount < untilCount && this.#inFlightBytes < bufferBytes) {
      this.#send(sender, nowMs);
      if (this.#inFlightBytes >= untilBytes)
        return new Promise((resolve) => this.#clock.atEndOfTurn(resolve));
    }
    return this.#clock.after(1);
  }

  #send(sender: Pick<Producer, "send">, sentMs: number): void {
    const { topic, valueOf, warmUpCount } = this.#plan;
    if (warmUpCount > 0 && this.#sentCount === warmUpCount)
      this.#steadyStats = new SendStats(sentMs);

    const steadyStats = this.#steadyStats;
    const value = valueOf(this.#sentCount++);
    const bytes = value.length;
    this.#inFlightBytes += bytes + RECORD_OVERHEAD_BYTES;

    sender.send({ topic, value }).then(
      () => {
        this.#inFlightBytes -= bytes + RECORD_OVERHEAD_BYTES;
        const nowMs = this.#nowMs();
        const record = { latencyMs: nowMs - sentMs, bytes };
        this.#total.record(record);
        this.#window.record(record);
        steadyStats?.record(record);

        if (nowMs - this.#window.startMs >= this.#plan.reportEveryMs) this.#report(nowMs);
      },
      (error: unknown) => {
        this.#inFlightBytes -= bytes + RECORD_OVERHEAD_BYTES;
        const message = messageOf(error);
        if (this.#errors.has(message) || this.#errors.size >= ERROR_LINES_MAX) return;
        this.#errors.add(message);
        this.#io.err(message);
      },
    );
  }

  #report(nowMs: number): void {
    if (
      !this.#hasReportedSteady &&
      this.#window.startMs >= (this.#steadyStats?.startMs ?? Infinity)
    ) {
      this.#hasReportedSteady = true;
      this.#io.out("In steady state.");
    }
    this.#io.out(this.#window.windowLine(nowMs));
    this.#window = new SendStats(nowMs);
  }

  #nowMs(): number {
    return Math.floor(this.#clock.monotonicMs());
  }
}
