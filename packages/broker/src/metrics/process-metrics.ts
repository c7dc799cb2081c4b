import type { Runtime, Timer } from "@naru/runtime";
import { eventLoopIdleMs, openDescriptorCount, processUsage } from "@naru/runtime/node";
import { LatencyHistogram, latencyFamilies } from "./latency.ts";
import { families, type Family } from "./prometheus-text.ts";

const PROBE_INTERVAL_MS = 100;
const USAGE_INTERVAL_MS = 10_000;
const IDLE_HELP = "Idle fraction of the event loop in the last 10 to 20 seconds, from 0 to 1.";

/** Measures the event loop and the resources of the process. */
export class ProcessMetrics {
  readonly eventLoopDelay = new LatencyHistogram();
  readonly #runtime: Runtime;
  /** The last two readings of the idle time, oldest first. */
  #readings: { readonly atMs: number; readonly idleMs: number }[] = [];
  #descriptorCount: number | undefined;
  #timer: Timer | undefined;

  constructor(runtime: Runtime) {
    this.#runtime = runtime;
    this.#probe();
  }

  close(): void {
    this.#timer?.cancel();
  }

  *families(): Iterable<Family> {
    const usage = processUsage();
    const { descriptorsMax } = this.#runtime.network;

    yield* families("process_", {
      start_time_seconds: ["Unix time of the process start.", () => usage.startTimeMs / 1_000],
      cpu_seconds_total: ["User and system CPU time.", () => usage.cpuSeconds],
      resident_memory_bytes: ["Resident memory.", () => usage.residentBytes],
      open_fds: ["Open file descriptors, counted every 10 seconds.", () => this.#descriptorCount],
      max_fds: [
        "Limit of open file descriptors.",
        () => (Number.isFinite(descriptorsMax) ? descriptorsMax : undefined),
      ],
    });
    yield* families("nodejs_", {
      heap_size_used_bytes: ["Used JavaScript heap.", () => usage.heapUsedBytes],
    });

    const idle = (): number => this.#idleFraction();
    yield* families("kafka_", {
      server_kafkaserver_linux_disk_read_bytes: [
        "Bytes read from disk.",
        () => usage.diskReadBytes,
      ],
      server_kafkaserver_linux_disk_write_bytes: [
        "Bytes written to disk.",
        () => usage.diskWriteBytes,
      ],
      server_kafkarequesthandlerpool_requesthandleravgidle_percent: [IDLE_HELP, idle],
      network_socketserver_networkprocessoravgidle_percent: [IDLE_HELP, idle],
    });
    yield* latencyFamilies("naru_event_loop_delay_seconds", "Lateness of a periodic timer.", [
      ["", this.eventLoopDelay],
    ]);
  }

  #idleFraction(): number {
    const { atMs, idleMs } = this.#readings[0]!;
    return Math.min(1, (eventLoopIdleMs() - idleMs) / (this.#runtime.clock.monotonicMs() - atMs));
  }

  #probe(): void {
    const { clock } = this.#runtime;
    const atMs = clock.monotonicMs();
    if (atMs - (this.#readings.at(-1)?.atMs ?? -Infinity) >= USAGE_INTERVAL_MS) {
      this.#readings = [...this.#readings.slice(-1), { atMs, idleMs: eventLoopIdleMs() }];
      void openDescriptorCount().then((count) => (this.#descriptorCount = count));
    }
    this.#timer = clock.schedule(PROBE_INTERVAL_MS, () => {
      this.eventLoopDelay.record(clock.monotonicMs() - atMs - PROBE_INTERVAL_MS);
      this.#probe();
    });
  }
}
