// A minimal broker in Node. Its throughput is an upper bound against which Naru's overhead is
// shown.
//
//   node limit-server.mjs PORT FOLDER
//
// For a Produce request (version 12, one partition, one batch), it checks the CRC-32C and sends a
// fixed response. Batches are appended to a single file once per event-loop iteration. For a Fetch
// request, it sends the next megabyte of that file. It is plain JavaScript because type stripping
// would add to its startup time.
import * as fs from "node:fs";
import { createRequire } from "node:module";
import * as net from "node:net";

const PRODUCE = 0;
const READ_BYTES = 1_048_576;
const STAGING_BYTES = 1_048_576;
const FETCH_BYTES = 1_048_576;
const RESPONSE_BYTES = 72;
const RESPONSES_MAX = 1_024;
/** Positions in a batch of the checksum and of the first byte that the checksum covers. */
const [CRC_AT, COVERED_AT] = [17, 21];
/** The partition, the topic and the request each end with an empty list of tagged fields. */
const TAGS_BYTES = 3;

const file = fs.openSync(`${process.argv[3]}/log`, "a+");
const staging = Buffer.allocUnsafeSlow(STAGING_BYTES);
const responses = Buffer.alloc(RESPONSE_BYTES * RESPONSES_MAX);
for (let at = 0; at < responses.length; at += RESPONSE_BYTES)
  responses.writeInt32BE(RESPONSE_BYTES - 4, at);
/** Connections that have produced in this event-loop iteration and await responses. */
const waiting = [];
let [stagedBytes, fileBytes, fetchedBytes] = [0, 0, 0];
let crc32c;

function append() {
  fileBytes += fs.writeSync(file, staging, 0, stagedBytes);
  stagedBytes = 0;
}

function flushAndRespond() {
  append();
  for (const connection of waiting.splice(0)) {
    connection.socket.write(responses.subarray(0, connection.owedCount * RESPONSE_BYTES));
    connection.owedCount = 0;
  }
}

function produce(connection, frameAt, end) {
  const { bytes } = connection;
  // Skip the header and client id, the request's fields, the topic name and the batch length.
  let at = frameAt + 14 + bytes.readInt16BE(frameAt + 12) + 9;
  at += bytes[at] + 5;
  while (bytes[at++] >= 0x80);
  // Use Naru's CRC-32C, the fastest implementation known for Node.
  crc32c ??= createRequire(import.meta.url)("../../../packages/protocol/src/crc32c.ts").crc32c;
  if (crc32c(bytes.subarray(at + COVERED_AT, end - TAGS_BYTES)) !== bytes.readUInt32BE(at + CRC_AT))
    throw new Error("a batch has a wrong CRC.");
  if (stagedBytes + end - at > STAGING_BYTES) append();
  stagedBytes += bytes.copy(staging, stagedBytes, at, end - TAGS_BYTES);
  if (waiting.length === 0) setImmediate(flushAndRespond);
  if (connection.owedCount++ === 0) waiting.push(connection);
}

/** Reuses the response buffer, which is safe because a connection has one Fetch in flight. */
function fetch(connection) {
  const response = (connection.fetched ??= Buffer.alloc(RESPONSE_BYTES + FETCH_BYTES));
  if (fetchedBytes + FETCH_BYTES > fileBytes) fetchedBytes = 0;
  fetchedBytes += fs.readSync(file, response, RESPONSE_BYTES, FETCH_BYTES, fetchedBytes);
  response.writeInt32BE(response.length - 4);
  connection.socket.write(response);
}

function onData(connection, count) {
  const { bytes } = connection;
  const filled = connection.filled + count;
  let at = 0;
  while (at + 4 <= filled) {
    const end = at + 4 + bytes.readInt32BE(at);
    if (end > filled) break;
    if (bytes.readInt16BE(at + 4) === PRODUCE) produce(connection, at, end);
    else fetch(connection);
    at = end;
  }
  if (at > 0 && at < filled) bytes.copyWithin(0, at, filled);
  connection.filled = filled - at;
}

// Accepted sockets do not support `onread`, so each handle is moved to a new socket that does.
net
  .createServer({ pauseOnConnect: true, noDelay: true }, (accepted) => {
    const handle = Reflect.get(accepted, "_handle");
    Reflect.set(accepted, "_handle", null);
    const connection = { bytes: Buffer.allocUnsafeSlow(READ_BYTES), filled: 0, owedCount: 0 };
    const onread = {
      buffer: () => connection.bytes.subarray(connection.filled),
      callback: (count) => onData(connection, count),
    };
    connection.socket = new net.Socket({ handle, onread }).on("error", () => {});
    connection.socket.resume();
  })
  .listen(Number(process.argv[2]), "127.0.0.1");
