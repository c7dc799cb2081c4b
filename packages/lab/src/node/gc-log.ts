import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import type { Heap } from "../heap/heaps.ts";

/**
 * Runs inside the observed program, which may use any Node.js version, so it is plain CommonJS. It
 * logs pauses in the JVM's format. Unlike PerformanceObserver, GCProfiler also captures pauses in a
 * program that never yields to the event loop. It reads VmHWM because on Linux maxRSS starts at the
 * parent's value.
 */
const NODE_PROBE = String.raw`
const fs = require("node:fs");
const profiler = new (require("node:v8").GCProfiler)();
function peakKb() {
  const status = fs.existsSync("/proc/self/status") ? fs.readFileSync("/proc/self/status") : "";
  return /VmHWM:\s+(\d+)/.exec(status)?.[1] ?? process.resourceUsage().maxRSS;
}
function write() {
  const lines = profiler.stop().statistics.map(({ cost }) => "Pause " + cost / 1000 + "ms\n");
  lines.push("Memory " + peakKb() + "kB\n");
  fs.appendFileSync(__dirname + "/gc.log", lines.join(""));
}
if (require("node:worker_threads").isMainThread) {
  profiler.start();
  setInterval(() => { write(); profiler.start(); }, 250).unref();
  process.on("exit", write);
}
`;

/** Collects the GC pauses of another Node.js or Java process through a temporary file. */
export class GcLog implements Disposable {
  readonly #directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-lab-gc-"));
  readonly #file = path.join(this.#directory, "gc.log");

  /** Returns the heap options, plus the options that make a process write to this log. */
  options({ variable, options }: Heap): string {
    if (variable === "KAFKA_HEAP_OPTS")
      return `${options} -Xlog:gc,gc+phases:file=${this.#file}::filecount=0`;
    const probe = path.join(this.#directory, "probe.cjs");
    fs.writeFileSync(probe, NODE_PROBE);
    return `${options} --require ${JSON.stringify(probe)}`;
  }

  /** Returns the durations of all pauses logged so far. */
  pausesMs(): number[] {
    return this.#readNumbers(/Pause .*?([\d.,]+)ms$/gm);
  }

  /** Returns the peak resident memory of a Node.js process, or undefined if none was logged. */
  memoryBytes(): number | undefined {
    const sizes = this.#readNumbers(/^Memory (\d+)kB$/gm);
    return sizes.length === 0 ? undefined : sizes.reduce((a, b) => Math.max(a, b)) * 1_024;
  }

  [Symbol.dispose](): void {
    fs.rmSync(this.#directory, { recursive: true, force: true });
  }

  #readNumbers(pattern: RegExp): number[] {
    const text = fs.existsSync(this.#file) ? fs.readFileSync(this.#file, "utf8") : "";
    // The JVM uses the decimal separator of its locale.
    return Array.from(text.matchAll(pattern), ([, number = ""]) =>
      Number(number.replace(",", ".")),
    );
  }
}
