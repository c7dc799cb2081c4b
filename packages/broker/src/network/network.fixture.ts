// Fixtures for the network tests: a server on a simulated runtime, and a raw byte client.
import { Writer } from "@naru/protocol";
import type { Connection, Logger, Network, Receiver } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";

import type { AnyApi, Api, RequestContext } from "./api.ts";
import { defaultNetworkLimits, type NetworkLimits } from "./network-limits.ts";
import { SocketServer } from "./socket-server.ts";

export interface Rig {
  readonly sim: SimulatedRuntime;
  readonly server: SocketServer;
  readonly lines: string[];
  readonly connect: () => Promise<RawClient>;
}

export async function startRig(options: {
  readonly apis: readonly AnyApi[];
  readonly limits?: Partial<NetworkLimits>;
  readonly seed?: number;
  /** `ulimit -n` of the server's process. */
  readonly descriptorsMax?: number;
  /** Called for each socket write by the server. */
  readonly onWrite?: (chunks: readonly Uint8Array[]) => void;
}): Promise<Rig> {
  const sim = simulatedRuntime({ seed: options.seed ?? 1 });
  const lines: string[] = [];
  const server = await sim.run(
    SocketServer.listen({
      runtime: { ...sim, network: watched(sim.network, options) },
      logger: loggerInto(lines),
      listeners: [{ name: "PLAINTEXT", host: "localhost", port: 0 }],
      table: { find: (key) => options.apis.find((api) => api.key === key) },
      limits: { ...defaultNetworkLimits, ...options.limits },
    }),
  );
  const { port } = server.endpoints[0]!;
  return {
    sim,
    server,
    lines,
    connect: () => connectTo(sim, port),
  };
}

/** Wraps a network to override its descriptor limit and observe writes to accepted connections. */
function watched(
  network: Network,
  options: {
    readonly descriptorsMax?: number;
    readonly onWrite?: (chunks: readonly Uint8Array[]) => void;
  },
): Network {
  const { descriptorsMax = network.descriptorsMax, onWrite } = options;
  if (onWrite === undefined) return { ...network, descriptorsMax };
  return {
    ...network,
    descriptorsMax,
    listen: (address, accept) =>
      network.listen(address, (connection) => {
        const write = connection.write.bind(connection);
        connection.write = (chunks) => {
          onWrite(chunks);
          return write(chunks);
        };
        return accept(connection);
      }),
  };
}

export function connectTo(sim: SimulatedRuntime, port: number): Promise<RawClient> {
  return sim.run(RawClient.connect(sim.network, { host: "localhost", port }));
}

export function loggerInto(lines: string[]): Logger {
  const add = (line: string): void => {
    lines.push(line);
  };
  return { error: add, warn: add, info: add, debug: () => {} };
}

/** A client that sends raw bytes and collects the responses. */
export class RawClient implements Receiver {
  #connection: Connection | undefined;
  /** Concatenated on demand, because concatenating on each read would take quadratic time. */
  readonly #pieces: Buffer[] = [];
  isClosed = false;
  /** Number of reads. Equals the number of writes unless the network splits them. */
  arrivals = 0;

  static async connect(
    network: Network,
    { host, port }: { host: string; port: number },
  ): Promise<RawClient> {
    const client = new RawClient();
    client.#connection = await network.connect({ host, port, timeoutMs: 10_000 }, client);
    return client;
  }

  receiveInto(): undefined {
    return undefined;
  }

  received(bytes: Uint8Array): void {
    this.arrivals += 1;
    this.#pieces.push(Buffer.from(bytes));
  }

  drained(): void {}

  closed(): void {
    this.isClosed = true;
  }

  send(bytes: Uint8Array): void {
    this.#connection?.write([bytes]);
  }

  stopReading(): void {
    this.#connection?.pause();
  }

  readOn(): void {
    this.#connection?.resume();
  }

  end(): void {
    this.#connection?.end();
  }

  /** Returns the responses received so far, without their size prefixes. */
  responses(): Buffer[] {
    const bytes = Buffer.concat(this.#pieces);
    const frames: Buffer[] = [];
    let at = 0;
    while (bytes.length - at >= 4) {
      const end = at + 4 + bytes.readInt32BE(at);
      if (end > bytes.length) break;
      frames.push(bytes.subarray(at + 4, end));
      at = end;
    }
    return frames;
  }

  /** Formats each `echoApi` response as `correlation id: text`. */
  echoes(): string[] {
    return this.responses().map((frame) => {
      const text = frame.subarray(6, 6 + frame.readInt16BE(4)).toString();
      return `${frame.readInt32BE(0)}: ${text}`;
    });
  }
}

type EchoHandler = (text: string, context: RequestContext) => ReturnType<EchoApi["handle"]>;
type EchoApi = Api<string, string>;

/** Creates a test API under a real Kafka key, whose request and response are a single string. */
export function echoApi(
  key: number,
  handle: EchoHandler,
  more: Partial<Pick<EchoApi, "errorResponse" | "pipelined" | "unsupportedVersion">> = {},
): EchoApi {
  return {
    key,
    name: `Echo${key}`,
    minVersion: 0,
    maxVersion: 3,
    requiredAcls: [],
    decode: (reader) => reader.string("text", false),
    handle,
    encode: (writer, text) => writer.string(text, false),
    ...more,
  };
}

/** One request frame of an `echoApi`. */
export function echoRequest(key: number, correlationId: number, text: string): Uint8Array {
  return requestFrame({ key, version: 0, correlationId }, (writer) => writer.string(text, false));
}

/** A frame with a classic request header. */
export function requestFrame(
  head: { readonly key: number; readonly version: number; readonly correlationId: number },
  body: (writer: Writer) => void,
): Uint8Array {
  const writer = new Writer();
  const mark = writer.beginFrame();
  writer.int16(head.key);
  writer.int16(head.version);
  writer.int32(head.correlationId);
  writer.nullableString("test", false);
  body(writer);
  writer.endFrame(mark);
  return writer.toBytes();
}

/** A promise that a test settles. */
export function gate<Value>(): {
  readonly promise: Promise<Value>;
  readonly open: (value: Value) => void;
} {
  let open: (value: Value) => void = () => {};
  const promise = new Promise<Value>((resolve) => {
    open = resolve;
  });
  return { promise, open };
}
