import * as fs from "node:fs";
import { BACKUP_REQUEST, cutPaths, type Cut, type CutPaths } from "@naru/broker/tools";
import { isDiskError, type Runtime, type Timer } from "@naru/runtime";

const POLL_MS = 20;
const RENEWAL_MS = 1_000;
const ID_BYTES = 16;

/** Requests a cut from the broker that runs in a data directory, and holds it until `release`. */
export class CutRequest {
  readonly paths: CutPaths;
  readonly #runtime: Runtime;
  readonly #id: string;
  readonly #request: string;
  #renewal: Timer | undefined;

  constructor(runtime: Runtime, dataPath: string) {
    this.#runtime = runtime;
    this.#id = Buffer.from(runtime.random.bytes(new Uint8Array(ID_BYTES))).toString("hex");
    this.#request = `${dataPath}/${BACKUP_REQUEST}`;
    this.paths = cutPaths(dataPath, this.#id);
  }

  /** Whether a broker has taken the request. */
  get isAccepted(): boolean {
    return fs.existsSync(this.paths.directory);
  }

  /** Resolves to the cut, or to undefined if no broker has responded in time. */
  async wait(timeoutMs: number): Promise<Cut | undefined> {
    const { clock } = this.#runtime;

    for (const endMs = clock.monotonicMs() + timeoutMs; ; await clock.after(POLL_MS)) {
      this.throwIfFailed();
      if (fs.existsSync(this.paths.response)) break;
      if (clock.monotonicMs() >= endMs) return undefined;
      if (!fs.existsSync(this.#request) && !this.isAccepted) this.#submit();
    }

    this.#renew();
    return JSON.parse(fs.readFileSync(this.paths.response, "utf8")) as Cut;
  }

  throwIfFailed(): void {
    const { failure } = this.paths;
    if (fs.existsSync(failure)) throw new Error(fs.readFileSync(failure, "utf8"));
  }

  /** Lets the broker remove the cut. A request of another command is repeated by that command. */
  release(): void {
    this.#renewal?.cancel();
    try {
      fs.unlinkSync(this.isAccepted ? this.paths.lease : this.#request);
    } catch {
      // The file is gone, or only the broker can remove it. The lease then expires.
    }
  }

  #submit(): void {
    try {
      const file = this.#runtime.disk.open(this.#request, { mode: "new" });
      try {
        this.#makeReadable();
        file.append([Buffer.from(this.#id)]);
      } finally {
        file.close();
      }
    } catch (error) {
      // Another command was first, or the disk is full, which a stopped broker's backup survives.
      if (!isDiskError(error) || !["EEXIST", "ENOSPC"].includes(error.code)) throw error;
    }
  }

  /** The broker may run as another user. The request holds only a random ID. */
  #makeReadable(): void {
    try {
      fs.chmodSync(this.#request, 0o644);
    } catch {
      // The broker has removed the empty request, or the volume has no modes.
    }
  }

  #renew(): void {
    const { clock } = this.#runtime;
    this.#renewal = clock.schedule(RENEWAL_MS, () => this.#renew());

    // If the lease is gone, so are the links, and the next read reports that.
    const nowSeconds = clock.nowMs() / 1_000;
    fs.lutimes(this.paths.lease, nowSeconds, nowSeconds, () => {});
  }
}
