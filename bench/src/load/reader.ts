// Reads a topic from the beginning as fast as possible, and prints the elapsed time. Keeps one
// Fetch request for all partitions in flight, with the Java consumer's default size limits.
//   node --conditions=@naru/source bench/src/load/reader.ts PORT TOPIC PARTITIONS BYTES
import { once } from "node:events";
import * as net from "node:net";
import { batchesIn, Reader } from "@naru/protocol";
import type { FetchResponse } from "@naru/protocol/messages/fetch";
import { calls } from "@naru/harness/wire/calls";
import { requestFrame } from "@naru/harness/wire/connection";

const FETCH_VERSION = 11;
const MAX_WAIT_MS = 500;
/** fetch.max.bytes and max.partition.fetch.bytes of Kafka's consumer. */
const RESPONSE_BYTES_MAX = 52_428_800;
const PARTITION_BYTES_MAX = 1_048_576;
const BUFFER_BYTES = 16 * 1_048_576;

const [port, topic, partitions, bytesWanted] = [
  Number(process.argv[2]),
  process.argv[3]!,
  Number(process.argv[4]),
  Number(process.argv[5]),
];

/** Reused for every response frame. */
const buffer = Buffer.allocUnsafeSlow(BUFFER_BYTES);
const nextOffsets = Array.from({ length: partitions }, () => 0);
let received = 0;
let bytesRead = 0;

const socket = net.connect({
  port,
  host: "127.0.0.1",
  noDelay: true,
  onread: {
    // Node calls this right after `callback` returns, so `callback` must consume a full response.
    buffer: () => buffer.subarray(received),
    callback(length) {
      received += length;
      if (received >= 4 && received >= 4 + buffer.readInt32BE(0)) handleResponse();
      return true;
    },
  },
});
await once(socket, "connect");
const startMs = performance.now();
sendFetch();
await once(socket, "close");
const seconds = (performance.now() - startMs) / 1000;
console.log(JSON.stringify({ seconds, bytes: bytesRead }));

function sendFetch(): void {
  socket.write(requestFrame(calls.fetch, FETCH_VERSION, request(), 1));
}

function request(): Parameters<typeof calls.fetch.encode>[1] {
  return {
    maxWaitMs: MAX_WAIT_MS,
    minBytes: 1,
    maxBytes: RESPONSE_BYTES_MAX,
    topics: [
      {
        topic,
        partitions: nextOffsets.map((fetchOffset, partition) => ({
          partition,
          fetchOffset,
          partitionMaxBytes: PARTITION_BYTES_MAX,
        })),
      },
    ],
  };
}

function handleResponse(): void {
  const reader = new Reader(buffer.subarray(4, received));
  reader.int32("correlationId");
  received = 0;
  take(calls.fetch.decode(reader, FETCH_VERSION));
  if (bytesRead < bytesWanted) sendFetch();
  else socket.destroy();
}

function take(response: FetchResponse): void {
  for (const answered of response.responses[0]?.partitions ?? []) {
    if (answered.errorCode !== 0) throw new Error(`Fetch: error ${answered.errorCode}`);
    for (const batch of batchesIn(answered.records ?? new Uint8Array(0))) {
      nextOffsets[answered.partitionIndex] = batch.lastOffset + 1;
      bytesRead += batch.lengthBytes;
    }
  }
}
