import type { Clock, Disk, Runtime } from "@naru/runtime";
import type { LogCleaner } from "../log/cleaner/log-cleaner.ts";
import type { DiskReserve } from "../log/disk-reserve.ts";
import { diskSpace } from "../log/disk-space.ts";
import type { Journal } from "../log/journal/journal.ts";
import type { TotalRetention } from "../partition/total-retention.ts";
import { LatencyHistogram, latencyFamilies } from "./latency.ts";
import { families, type Family } from "./prometheus-text.ts";

/** The data directory counts as offline for this long after a write has failed or stalled. */
const OFFLINE_MS = 60_000;

/** Measures the data directory: free space, sync latency, the journal and the log cleaner. */
export class StorageMetrics {
  journal: Journal | undefined;
  cleaner: LogCleaner | undefined;
  reserve: DiskReserve | undefined;
  totalRetention: TotalRetention | undefined;
  readonly #clock: Clock;
  readonly #disk: Disk;
  readonly #path: string;
  readonly #syncs = { segment: new LatencyHistogram(), journal: new LatencyHistogram() };
  #offlineUntilMs = -Infinity;

  constructor({ clock, disk }: Runtime, path: string) {
    this.#clock = clock;
    this.#disk = disk;
    this.#path = path;
  }

  /** Times a sync that has just started. Its caller handles a failure. */
  readonly onSync = (file: "segment" | "journal", sync: Promise<void>): void => {
    const startMs = this.#clock.monotonicMs();
    const record = (): void => this.#syncs[file].record(this.#clock.monotonicMs() - startMs);
    sync.then(record, record);
  };

  /** Records that a write has failed or stalled. */
  markUnwritable(): void {
    this.#offlineUntilMs = this.#clock.monotonicMs() + OFFLINE_MS;
  }

  /** Starts a new window of all histograms. */
  rotate(): void {
    for (const latency of Object.values(this.#syncs)) latency.rotate();
  }

  *families(): Iterable<Family> {
    const space = diskSpace(this.#disk, this.#path);
    yield* families("naru_", {
      disk_free_bytes: ["Usable space on the data directory's volume.", () => space?.usableBytes],
      disk_size_bytes: ["Size of the data directory's volume.", () => space?.totalBytes],
      disk_reserve_bytes: [
        "Free space below which Produce requests are rejected.",
        () => this.reserve?.bytes,
      ],
      journal_used_bytes: ["Journal space awaiting a checkpoint.", () => this.journal?.usedBytes],
      journal_max_bytes: ["Maximum size of the journal.", () => this.journal?.bytesMax],
    });
    if (this.totalRetention !== undefined) yield* retentionFamilies(this.totalRetention);

    const { cleaner } = this;
    // A dedicated controller has no partition logs.
    if (cleaner === undefined) return;
    const { segment, journal } = this.#syncs;
    yield* latencyFamilies("naru_disk_sync_seconds", "Duration of a sync.", [
      ['file="segment"', segment],
      ['file="journal"', journal],
    ]);
    yield* latencyFamilies(
      "kafka_log_logflushstats_logflushrateandtimems",
      "Milliseconds per sync of a segment.",
      [["", segment]],
    );
    yield* families("kafka_log_", {
      logmanager_offlinelogdirectorycount: [
        "1 if a write found the disk full or stalled in the last minute.",
        () => Number(this.#clock.monotonicMs() < this.#offlineUntilMs),
      ],
      logcleanermanager_time_since_last_run_ms: [
        "Milliseconds since the cleaner last searched for a log to compact.",
        () => Math.round(this.#clock.monotonicMs() - cleaner.lastRunMs),
      ],
      logcleanermanager_uncleanable_partitions_count: [
        "Logs that cannot be compacted.",
        () => cleaner.uncleanableCount,
      ],
    });
  }
}

function retentionFamilies(retention: TotalRetention): Family[] {
  const { countedBytes, exemptBytes, otherBytes } = retention.usage();

  return families("naru_retention_", {
    limit_bytes: ["The size limit, naru.retention.total.bytes.", () => retention.limitBytes],
    counted_bytes: ["Size of the records that count toward the size limit.", () => countedBytes],
    exempt_bytes: ["Size of the records that are exempt from the size limit.", () => exemptBytes],
    other_bytes: [
      "Space on the volume that is neither free nor used by records.",
      () => otherBytes,
    ],
    deleted_segments_total: [
      "Segments deleted by the size limit.",
      () => retention.deletedSegmentCount,
    ],
    deleted_bytes_total: ["Bytes deleted by the size limit.", () => retention.deletedBytes],
  });
}
