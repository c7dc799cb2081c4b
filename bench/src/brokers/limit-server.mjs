// The limit: the least that a broker in Node must do. It shows what Naru's rules cost.
//
//   node limit-server.mjs PORT FOLDER
//
// It frames requests. Of a Produce (version 12, one partition, one batch) it checks the CRC-32C,
// appends once a turn to one file, and sends a fixed response. For a Fetch it sends the next
// megabyte of that file. Plain JavaScript, for stripping types would add to its start.
import * as fs from "node:fs";
import { createRequire } from "node:module";
import * as net from "node:net";

const PRODUCE = 0;
const READ_BYTES = 1_048_576;
const STAGING_BYTES = 1_048_576;
const FETCH_BYTES = 1_048_576;
const RESPONSE_BYTES = 72;
const RESPONSES_MAX = 1_024;
/** In a batch: the checksum, and the first byte that it covers. */
const [CRC_AT, COVERED_AT] = [17, 21];
/** Partition, topic and request each end with an empty list of tags. */
const TAGS_BYTES = 3;

const file = fs.openSync(`${process.argv[3]}/log`, "a+");
const staging = Buffer.allocUnsafeSlow(STAGING_BYTES);
const responses = Buffer.alloc(RESPONSE_BYTES * RESPONSES_MAX);
for (let at = 0; at < responses.length; at += RESPONSE_BYTES)
  responses.writeInt32BE(RESPONSE_BYTES - 4, at);
/** The connections that have written in this turn. */
const waiting = [];
let [stagedBytes, fileBytes, fetchedBytes] = [0, 0, 0];
let crc32c;

function append() {
  fileBytes += fs.writeSync(file, staging, 0, stagedBytes);
  stagedBytes = 0;
}

function endTurn() {
  append();
  for (const connection of waiting.splice(0)) {
    connection.socket.write(responses.subarray(0, connection.owedCount * RESPONSE_BYTES));
    connection.owedCount = 0;
  }
}

function produce(connection, frameAt, end) {
  const { bytes } = connection;
  // Over the header with its client id, the request's fields, the topic's name, the batch's length.
  let at = frameAt + 14 + bytes.readInt16BE(frameAt + 12) + 9;
  at += bytes[at] + 5;
  while (bytes[at++] >= 0x80);
  // Naru's own, which is the fastest that we know.
  crc32c ??= createRequire(import.meta.url)("../../../packages/protocol/src/crc32c.ts").crc32c;
  if (crc32c(bytes.subarray(at + COVERED_AT, end - TAGS_BYTES)) !== bytes.readUInt32BE(at + CRC_AT))
    throw new Error("a batch has a wrong CRC.");
  if (stagedBytes + end - at > STAGING_BYTES) append();
  stagedBytes += bytes.copy(staging, stagedBytes, at, end - TAGS_BYTES);
  if (waiting.length === 0) setImmediate(endTurn);
  if (connection.owedCount++ === 0) waiting.push(connection);
}

/** A connection has one Fetch under way, so its last response is sent. */
function fetch(connection) {
  const response = (connection.fetched ??= Buffer.alloc(RESPONSE_BYTES + FETCH_BYTES));
  if (fetchedBytes + FETCH_BYTES > fileBytes) fetchedBytes = 0;
  fetchedBytes += fs.readSync(file, response, RESPONSE_BYTES, FETCH_BYTES, fetchedBytes);
  response.writeInt32BE(response.length - 4);
  connection.socket.write(response);
}

function received(connection, count) {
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

// A server's sockets cannot read into a given buffer, so their handles move to sockets that can.
net
  .createServer({ pauseOnConnect: true, noDelay: true }, (accepted) => {
    const handle = Reflect.get(accepted, "_handle");
    Reflect.set(accepted, "_handle", null);
    const connection = { bytes: Buffer.allocUnsafeSlow(READ_BYTES), filled: 0, owedCount: 0 };
    const onread = {
      buffer: () => connection.bytes.subarray(connection.filled),
      callback: (count) => received(connection, count),
    };
    connection.socket = new net.Socket({ handle, onread }).on("error", () => {});
    connection.socket.resume();
  })
  .listen(Number(process.argv[2]), "127.0.0.1");
