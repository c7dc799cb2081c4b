import { RunningProcess } from "@naru/harness/processes";

/**
 * Continuously consumes a topic from the beginning, with kcat and read_committed.
 *
 * Each partition must contain the numbers 0, 1, 2 and so on. A duplicate, a reordering or a visible
 * aborted record breaks that sequence. `violation` describes the first violation.
 */
export class CommittedReader implements Disposable {
  violation: string | undefined;
  readonly #topic: string;
  readonly #process: RunningProcess;
  readonly #counts: number[];

  constructor(bootstrap: string, topic: string, partitions: number) {
    this.#topic = topic;
    this.#counts = Array<number>(partitions).fill(0);
    const fastReconnectFlags =
      "-X reconnect.backoff.max.ms=500 -X topic.metadata.refresh.interval.ms=2000";
    const flags = `-X isolation.level=read_committed -E -q -u ${fastReconnectFlags}`;
    const args = `-b ${bootstrap} -C -t ${topic} -o beginning ${flags} -f`.split(" ");
    this.#process = new RunningProcess("kcat", [...args, "%p %o %s\n"], {
      onLine: (line, stream) => {
        if (stream === "stdout") this.#onLine(line);
      },
    });
  }

  /** Number of records consumed so far from all partitions. */
  get count(): number {
    return this.#counts.reduce((sum, each) => sum + each, 0);
  }

  #onLine(line: string): void {
    const [partition, offset, number] = line.split(" ").map(Number) as [number, number, number];
    const expected = this.#counts[partition]!;
    if (number !== expected) {
      this.violation ??= `${this.#topic}-${partition}: record ${number} at offset ${offset}, expected ${expected}.`;
    }
    this.#counts[partition]! += 1;
  }

  [Symbol.dispose](): void {
    this.#process.signal("SIGKILL");
  }
}
