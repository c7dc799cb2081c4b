import { once } from "node:events";
import * as net from "node:net";
import * as tls from "node:tls";
import type { Address } from "@naru/harness/wire/connection";
import { errorName } from "@naru/harness/wire/topic";
import type { LoadResult } from "../load-result.ts";
import type { RawRequests } from "./raw-requests.ts";

export interface RawLoadOptions {
  readonly connections: number;
  /** Requests in flight on each connection. */
  readonly depth: number;
  /** Sending stops after `ms` milliseconds or `count` requests, whichever comes first. */
  readonly ms?: number;
  readonly count?: number;
  /** The certificate to trust. If set, the connections use TLS. */
  readonly ca?: string | undefined;
  /** Called when all connections are established, before the first request. */
  readonly onConnected?: () => void;
}

/** Shared by all connections, because each read is processed before the next one starts. */
const readBuffer = Buffer.allocUnsafeSlow(1_048_576);

/**
 * Sends prepared requests round-robin, and parses only the length and the error code of each
 * response. Rejects on the first error.
 */
export async function rawLoad(
  address: Address,
  requests: RawRequests,
  { connections, depth, ms = Infinity, count = Infinity, ca, onConnected }: RawLoadOptions,
): Promise<LoadResult> {
  const run: Run = { requests, sentCount: 0, countMax: count, receivedBytes: 0 };
  const streams: RawStream[] = [];
  for (let left = connections; left > 0; left -= 1) {
    streams.push(new RawStream(address, run, ca));
    await once(streams.at(-1)!.socket, ca === undefined ? "connect" : "secureConnect");
  }
  onConnected?.();
  const [cpu, startMs] = [process.cpuUsage(), performance.now()];
  const timer = ms === Infinity ? undefined : setTimeout(() => (run.countMax = 0), ms);
  try {
    await Promise.all(streams.map((stream) => stream.start(depth)));
    const { user, system } = process.cpuUsage(cpu);
    return {
      count: run.sentCount,
      bytes: requests.valueBytes === 0 ? run.receivedBytes : run.sentCount * requests.valueBytes,
      seconds: (performance.now() - startMs) / 1_000,
      cpuSeconds: (user + system) / 1e6,
    };
  } finally {
    clearTimeout(timer);
    for (const { socket } of streams) socket.destroy();
  }
}

/** State shared by the connections of one load. */
interface Run {
  readonly requests: RawRequests;
  sentCount: number;
  countMax: number;
  receivedBytes: number;
}

class RawStream {
  readonly socket: net.Socket;
  readonly #run: Run;
  readonly #done = Promise.withResolvers<void>();
  /** The start of the current response, up to and including its error code. */
  readonly #head: Buffer;
  #headBytes = 0;
  /** Bytes of the current response that remain to be skipped after `#head`. */
  #restBytes = 0;
  #inFlight = 0;

  constructor({ host, port }: Address, run: Run, ca: string | undefined) {
    this.#run = run;
    this.#head = Buffer.alloc(run.requests.errorAt + 2);
    const onread = { buffer: readBuffer, callback: (bytes: number) => this.#onRead(bytes) };
    const options = { host, port, onread };
    this.socket = ca === undefined ? net.connect(options) : tls.connect({ ...options, ca });
    this.socket.setNoDelay();
  }

  start(depth: number): Promise<void> {
    this.socket.on("error", this.#done.reject);
    this.socket.on("end", () => this.#done.reject(new Error("a broker closed a connection.")));
    this.#send(depth);
    return this.#done.promise;
  }

  #send(count: number): void {
    const run = this.#run;
    const { frames } = run.requests;
    if (count > 1) this.socket.cork();
    for (let left = count; left > 0 && run.sentCount < run.countMax; left -= 1) {
      this.socket.write(frames[run.sentCount % frames.length]!);
      run.sentCount += 1;
      this.#inFlight += 1;
    }
    if (count > 1) this.socket.uncork();
    if (this.#inFlight === 0) this.#done.resolve();
  }

  #onRead(bytes: number): boolean {
    const head = this.#head;
    let responseCount = 0;
    for (let at = 0; at < bytes;) {
      if (this.#headBytes < head.length) {
        while (at < bytes && this.#headBytes < head.length)
          head[this.#headBytes++] = readBuffer[at++]!;
        if (this.#headBytes < head.length) break;
        this.#restBytes = 4 + head.readInt32BE(0) - head.length;
        const error = head.readInt16BE(head.length - 2);
        if (error !== 0) this.#done.reject(new Error(`a response says ${errorName(error)}.`));
      }
      const skipped = Math.min(this.#restBytes, bytes - at);
      at += skipped;
      this.#restBytes -= skipped;
      if (this.#restBytes > 0) break;
      this.#headBytes = 0;
      responseCount += 1;
    }
    this.#run.receivedBytes += bytes;
    this.#inFlight -= responseCount;
    this.#send(responseCount);
    return true;
  }
}
