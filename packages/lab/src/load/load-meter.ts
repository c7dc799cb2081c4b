import { Histogram } from "@naru/runtime";
import type { Latencies, RecordCounts, Span } from "./load-agent.ts";

/** Collects the counters and latencies of one agent's producers and consumers. */
export class LoadMeter {
  readonly counts: RecordCounts = {
    sent: 0,
    acknowledged: 0,
    failed: 0,
    received: 0,
    receivedBytes: 0,
    markers: 0,
  };
  latencies = emptyLatencies();
  countedSpan: Span = { fromMs: -Infinity, untilMs: Infinity };

  isCounted(dueMs: number): boolean {
    return dueMs >= this.countedSpan.fromMs && dueMs < this.countedSpan.untilMs;
  }

  takeLatencies(): Latencies<Histogram> {
    const taken = this.latencies;
    this.latencies = emptyLatencies();
    return taken;
  }
}

function emptyLatencies(): Latencies<Histogram> {
  return { delay: new Histogram(), publish: new Histogram(), endToEnd: new Histogram() };
}
