// A minimal protocol client for broker tests. It uses one connection, and expects responses in
// order.
import type { ApiCall } from "@naru/connection";
import {
  Reader,
  Writer,
  requestHeaderVersion,
  responseHeaderVersion,
  type ApiDefinition,
} from "@naru/protocol";
import type { Connection, Network, Receiver } from "@naru/runtime";

interface PendingRequest {
  onResponse(frame: Uint8Array): void;
  onFailure(error: Error): void;
}

export class WireClient implements Receiver {
  #connection: Connection | undefined;
  #bytes = Buffer.alloc(0);
  readonly #pendingRequests: PendingRequest[] = [];
  #correlationId = 0;
  isClosed = false;
  /** Resolves when the broker has closed the connection. */
  readonly closedByBroker: Promise<void>;
  #resolveClosed: () => void = () => {};

  private constructor() {
    this.closedByBroker = new Promise((resolve) => {
      this.#resolveClosed = resolve;
    });
  }

  /** Connects to `host:port`. */
  static async connect(network: Network, bootstrapServers: string): Promise<WireClient> {
    const [host, port] = bootstrapServers.split(":");
    const client = new WireClient();
    const address = { host: host!, port: Number(port), timeoutMs: 10_000 };
    client.#connection = await network.connect(address, client);
    return client;
  }

  /**
   * Sends a request immediately, and resolves with its response. Rejects if the connection closes
   * first.
   */
  call<RequestDraft, Response>(
    call: ApiCall<RequestDraft, Response>,
    request: RequestDraft,
    version = call.api.maxStableVersion,
  ): Promise<Response> {
    this.#send(call.api, version, (writer) => call.encode(writer, request, version));
    return new Promise((resolve, reject) => {
      if (this.isClosed) reject(new Error("the connection is closed"));
      this.#pendingRequests.push({
        onFailure: reject,
        onResponse: (frame) => {
          const reader = new Reader(frame);
          reader.int32("correlation id");
          if (responseHeaderVersion(call.api, version) === 1) reader.skipTags();
          resolve(call.decode(reader, version));
        },
      });
    });
  }

  close(): void {
    this.#connection?.destroy();
  }

  receiveInto(): undefined {
    return undefined;
  }

  received(bytes: Uint8Array): void {
    this.#bytes = Buffer.concat([this.#bytes, bytes]);
    while (this.#bytes.length >= 4) {
      const end = 4 + this.#bytes.readInt32BE(0);
      if (end > this.#bytes.length) return;
      const frame = this.#bytes.subarray(4, end);
      this.#bytes = this.#bytes.subarray(end);
      this.#pendingRequests.shift()?.onResponse(frame);
    }
  }

  drained(): void {}

  closed(): void {
    this.isClosed = true;
    for (const call of this.#pendingRequests.splice(0))
      call.onFailure(new Error("the connection ended"));
    this.#resolveClosed();
  }

  #send(api: ApiDefinition, version: number, body: (writer: Writer) => void): void {
    const writer = new Writer();
    const frameStart = writer.beginFrame();
    writer.int16(api.key);
    writer.int16(version);
    this.#correlationId += 1;
    writer.int32(this.#correlationId);
    writer.nullableString("test", false);
    if (requestHeaderVersion(api, version) === 2) writer.uvarint(0);
    body(writer);
    writer.endFrame(frameStart);
    this.#connection?.write([writer.toBytes()]);
  }
}
