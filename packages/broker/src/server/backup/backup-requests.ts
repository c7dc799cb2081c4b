import { isDiskError, messageOf, type Logger, type Runtime } from "@naru/runtime";
import { readIfExists } from "../../log/checkpoint-file.ts";
import { removeFiles } from "../../log/segment-removal.ts";
import type { Logs } from "../logs.ts";
import { listCutFiles } from "./backup-files.ts";
import { BACKUP_REQUEST, cutPaths, type Cut, type CutFile, type CutPaths } from "./cut.ts";

/** A command that has not touched its lease for this long is presumed dead. */
const LEASE_MS = 60_000;
const ID_LENGTH = 32;
const NO_SPACE =
  "Free space on the broker's volume is near the reserve (naru.disk.reserve.bytes), and a backup " +
  "would keep deleted segments on it. Free disk space, or stop the broker for the backup.";

export interface BackupRequestsOptions {
  readonly runtime: Pick<Runtime, "clock" | "disk">;
  readonly logger: Logger;
  /** The data directory. */
  readonly path: string;
  readonly logs: Pick<Logs, "openLogs" | "reserve">;
  /** Throws if this node cannot be backed up by itself. */
  checkIsSingleBroker(): void;
}

interface HeldCut extends CutPaths {
  readonly links: string[];
  leaseModifiedMs: number | undefined;
  renewedMs: number;
}

/** Responds to `naru backup` with a cut. A failure ends the backup, and never stops the broker. */
export class BackupRequests {
  readonly #options: BackupRequestsOptions;
  readonly #cuts = new Set<HeldCut>();
  #polling: Promise<void> | undefined;
  #lastWarning: string | undefined;

  constructor(options: BackupRequestsOptions) {
    this.#options = options;
  }

  /** Releases the cuts that have ended, and accepts a new request. Calls must not overlap. */
  poll(): Promise<void> {
    this.#polling = this.#poll();
    return this.#polling;
  }

  /** Removes all cuts. Call it after the last `poll`. */
  async close(): Promise<void> {
    await this.#polling;
    for (const cut of this.#cuts) await this.#orWarn(() => this.#remove(cut));
  }

  async #poll(): Promise<void> {
    for (const cut of this.#cuts) await this.#orWarn(() => this.#maintain(cut));
    await this.#orWarn(() => this.#acceptRequest());
  }

  async #maintain(cut: HeldCut): Promise<void> {
    const { runtime, logger } = this.#options;
    const nowMs = runtime.clock.monotonicMs();

    const lease = runtime.disk.stat(cut.lease);
    if (lease === undefined) return await this.#remove(cut);
    if (lease.modifiedMs !== cut.leaseModifiedMs) cut.renewedMs = nowMs;
    cut.leaseModifiedMs = lease.modifiedMs;

    if (nowMs - cut.renewedMs >= LEASE_MS) {
      logger.warn(`A backup was abandoned: 'naru backup' has been inactive for ${LEASE_MS} ms.`);
      await this.#remove(cut);
    } else if (cut.links.length > 0 && this.#spareBytes() <= 0) await this.#fail(cut, NO_SPACE);
  }

  async #acceptRequest(): Promise<void> {
    const { runtime, path } = this.#options;
    const { disk, clock } = runtime;
    const request = `${path}/${BACKUP_REQUEST}`;
    if (disk.stat(request) === undefined) return;

    // The command repeats a request that is removed before it was written completely.
    const id = this.#readId(request);
    if (id === undefined) return await removeFiles(disk, [request]);

    const paths = cutPaths(path, id);
    const cut = { ...paths, links: [], leaseModifiedMs: undefined, renewedMs: clock.monotonicMs() };
    disk.makeFolder(cut.directory);
    this.#cuts.add(cut);
    disk.rename(request, cut.lease);

    try {
      this.#cut(cut);
    } catch (error) {
      await this.#fail(cut, messageOf(error));
    }
  }

  #readId(request: string): string | undefined {
    try {
      const bytes = readIfExists(this.#options.runtime.disk, request, ID_LENGTH) ?? [];
      return /^[0-9a-f]{32}$/.exec(Buffer.from(bytes).toString())?.[0];
    } catch (error) {
      if (isDiskError(error)) return undefined;
      throw error;
    }
  }

  /** Must not await. The broker's writes and renames then cannot interleave with the cut. */
  #cut(cut: HeldCut): void {
    const { runtime, logger, path, logs } = this.#options;
    const startMs = runtime.clock.monotonicMs();

    this.#options.checkIsSingleBroker();
    const spareBytes = this.#spareBytes();
    if (spareBytes <= 0) throw new Error(NO_SPACE);

    const writesInFlight = new Map<string, number>();
    for (const { log } of logs.openLogs()) {
      const segment = log.layout.segmentInFlight;
      if (segment !== undefined) writesInFlight.set(segment.path, segment.sizeBytes);
    }

    const files: CutFile[] = [];
    for (const file of listCutFiles(runtime.disk, path, writesInFlight)) {
      const link = `${cut.directory}/${files.length}`;
      if (file.bytes > 0) {
        if (!this.#link(`${path}/${file.name}`, link)) continue;
        cut.links.push(link);
      }
      files.push(file);
    }
    this.#write(cut.response, JSON.stringify({ files, spareBytes } satisfies Cut));

    const pauseMs = Math.round(runtime.clock.monotonicMs() - startMs);
    logger.info(`Started a backup of ${files.length} files. Requests paused for ${pauseMs} ms.`);
  }

  /** Returns false if the file is gone, because its removal was already in flight. */
  #link(from: string, to: string): boolean {
    const { disk } = this.#options.runtime;
    try {
      disk.link(from, to);
      return true;
    } catch (cause) {
      if (disk.stat(from) === undefined) return false;
      throw new Error(
        `The backup of a running broker needs a hard link to ${from}. ${messageOf(cause)} ` +
          "If the volume has no hard links, stop the broker for the backup, or take a snapshot of the volume.",
        { cause },
      );
    }
  }

  async #fail(cut: HeldCut, reason: string): Promise<void> {
    this.#options.logger.warn(`A backup failed. ${reason}`);

    // The reason comes first, because the command reads it as soon as a link is missing.
    try {
      this.#write(cut.failure, reason);
    } finally {
      await removeFiles(this.#options.runtime.disk, cut.links.splice(0));
    }
  }

  async #remove(cut: HeldCut): Promise<void> {
    const { disk } = this.#options.runtime;
    if (disk.stat(cut.directory) !== undefined) await disk.removeFolder(cut.directory);
    this.#cuts.delete(cut);
  }

  /** Writes a file atomically. It needs no sync, because no cut survives a restart. */
  #write(path: string, text: string): void {
    const { disk } = this.#options.runtime;
    const file = disk.open(`${path}.tmp`, { mode: "new" });
    try {
      file.append([Buffer.from(text)]);
    } finally {
      file.close();
    }
    disk.rename(`${path}.tmp`, path);
  }

  #spareBytes(): number {
    return this.#options.logs.reserve?.spareBytes() ?? Infinity;
  }

  async #orWarn(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      const warning = `A backup request could not be handled. ${messageOf(error)}`;
      if (warning !== this.#lastWarning) this.#options.logger.warn(warning);
      this.#lastWarning = warning;
    }
  }
}
