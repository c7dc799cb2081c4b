import assert from "node:assert/strict";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { procFiles } from "@naru/harness/prerequisites";
import { residentBytes } from "@naru/harness/processes";
import { until, within } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import { requestFrame, WireConnection } from "@naru/harness/wire/connection";
import { batchOf, createTopic, produce, readAll, textRecord } from "@naru/harness/wire/topic";
import { bothTargets, type Check, type Suite } from "../runner/suite.ts";
import { NumberWriter } from "../storage/acknowledged-load.ts";

const IDLE_CONNECTIONS = 100;
const QUICK_CONNECTIONS = 2_000;
/** Below the listen backlog (socket.listen.backlog.size is 50). */
const CONNECT_BATCH_SIZE = 20;
/** Maximum response time for a well-behaved client while other connections misbehave. */
const RESPONSE_MS_MAX = 2_000;
const GROWTH_BYTES_MAX = 64 * 1024 * 1024;
const CLOSE_MS_MAX = 5_000;
/** Enough requests for responses of 18 MB each to exceed the growth limit several times. */
const RESPONSIVENESS_CHECKS = 40;

/** Checks that misbehaving clients neither block other clients nor cause memory growth. */
export const misbehavingConnections: Suite = {
  name: "misbehaving-connections",
  about: "idle, stalled, malformed and flooding connections do not block others or grow memory",
  targets: bothTargets,
  needs: [procFiles],
  async run({ target, check, note }) {
    const settings = target.name === "naru" ? { "naru.frame.timeout.ms": "3000" } : {};
    await using broker = await target.start({ settings });
    using connection = await WireConnection.open(broker);
    await createTopic(connection, "numbers", { partitions: 1 });
    const writer = new NumberWriter({ topic: "numbers", partition: 0 }, () => broker);
    writer.start();
    await until("some load", 10_000, () => (writer.count > 500 ? true : undefined));
    const openConnections: WireConnection[] = [];
    const startBytes = await residentBytes(broker.pid);

    await check(`${IDLE_CONNECTIONS} idle connections do not delay other clients`, async () => {
      for (let i = 0; i < IDLE_CONNECTIONS; i += CONNECT_BATCH_SIZE)
        openConnections.push(...(await openBatch(broker)));
      await checkResponsive(broker, writer);
    });
    await check("an incomplete frame does not block other clients", async () => {
      const partialSender = await WireConnection.open(broker);
      openConnections.push(partialSender);
      const frame = requestFrame(calls.metadata, 8, { topics: null }, 1);
      partialSender.send(frame.subarray(0, frame.length - 3));
      await checkResponsive(broker, writer);
      // Kafka waits for the idle timeout. Naru has a separate timeout for an incomplete frame.
      if (target.name === "naru") await within("its end", CLOSE_MS_MAX, partialSender.closed);
    });
    await check("frames that announce 90 MB and send little allocate no memory", async () => {
      if (target.name !== "naru") return;
      for (let i = 0; i < 20; i += 1) {
        const oversizedSender = await WireConnection.open(broker);
        openConnections.push(oversizedSender);
        const frameStart = Buffer.alloc(1000);
        frameStart.writeInt32BE(90 * 1024 * 1024, 0);
        frameStart.writeInt16BE(0, 4);
        frameStart.writeInt16BE(9, 6);
        oversizedSender.send(frameStart);
      }
      await checkResponsive(broker, writer);
      const grownBytes = (await residentBytes(broker.pid)) - startBytes;
      assert.ok(grownBytes < GROWTH_BYTES_MAX, `memory grew by ${grownBytes} bytes`);
    });
    await checkMalformedInput(check, broker, writer);
    await check("a client that never reads its responses does not block others", async () => {
      await checkNeverReading(broker, writer, openConnections);
    });
    await check("memory growth is bounded after the connections close", async () => {
      for (const one of openConnections) one[Symbol.dispose]();
      await within(
        "the closes",
        CLOSE_MS_MAX,
        Promise.all(openConnections.map(({ closed }) => closed)),
      );
      await checkResponsive(broker, writer);
      const grownBytes = (await residentBytes(broker.pid)) - startBytes;
      note(`resident memory grew by ${Math.round(grownBytes / 1024 / 1024)} MB`);
      if (target.name === "naru")
        assert.ok(grownBytes < 2 * GROWTH_BYTES_MAX, `${grownBytes} bytes`);
    });
    await check("no acknowledged record is lost", async () => {
      await writer.stop();
      await writer.check(connection);
    });
  },
};

async function checkMalformedInput(
  check: Check,
  broker: RunningBroker,
  writer: NumberWriter,
): Promise<void> {
  for (const [name, bytes] of malformedInputs) {
    await check(`${name} closes only its own connection`, async () => {
      const malformedSender = await WireConnection.open(broker);
      malformedSender.send(bytes);
      await within("its end", CLOSE_MS_MAX, malformedSender.closed);
      await checkResponsive(broker, writer);
    });
  }
  await check(`${QUICK_CONNECTIONS} short connections do not block other clients`, async () => {
    for (let i = 0; i < QUICK_CONNECTIONS; i += CONNECT_BATCH_SIZE) {
      for (const one of await openBatch(broker)) one[Symbol.dispose]();
    }
    await checkResponsive(broker, writer);
  });
}

/**
 * Opens `CONNECT_BATCH_SIZE` connections. A response on the last one shows that all have been
 * accepted.
 */
async function openBatch(broker: RunningBroker): Promise<WireConnection[]> {
  const batch: WireConnection[] = [];
  for (let i = 0; i < CONNECT_BATCH_SIZE; i += 1) batch.push(await WireConnection.open(broker));
  await batch.at(-1)!.response(calls.metadata, 8, { topics: [] });
  return batch;
}

function framePrefix(bytes: number): Uint8Array {
  const frameStart = Buffer.alloc(64);
  frameStart.writeInt32BE(bytes, 0);
  return frameStart;
}

const malformedInputs: readonly (readonly [string, Uint8Array])[] = [
  ["a frame of 2 GiB announced", framePrefix(0x7fff_ffff)],
  ["a frame of negative size", framePrefix(-1)],
  ["an empty frame", framePrefix(0).subarray(0, 4)],
  ["an HTTP request", Buffer.from("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n")],
  ["a TLS greeting", Buffer.from("16030100c8010000c40303", "hex")],
  ["an unknown API", frameOf("03e7000000000001ffff")],
  ["a version that is not supported", frameOf("0003006300000001ffff")],
  ["a body cut short", frameOf("0003000800000001ffff7fffffff")],
];

function frameOf(hex: string): Uint8Array {
  const body = Buffer.from(hex, "hex");
  const frame = Buffer.alloc(4 + body.length);
  frame.writeInt32BE(body.length, 0);
  body.copy(frame, 4);
  return frame;
}

/**
 * Checks that a new client gets a timely response and that the background writer makes progress.
 */
async function checkResponsive(broker: RunningBroker, writer: NumberWriter): Promise<void> {
  const before = writer.count;
  using connection = await WireConnection.open(broker);
  await within(
    "the response to another client",
    RESPONSE_MS_MAX,
    connection.response(calls.metadata, 8, { topics: [{ name: "numbers" }] }),
  );
  await until("more load", RESPONSE_MS_MAX, () => (writer.count > before ? true : undefined));
}

async function checkNeverReading(
  broker: RunningBroker,
  writer: NumberWriter,
  openConnections: WireConnection[],
): Promise<void> {
  {
    using connection = await WireConnection.open(broker);
    await createTopic(connection, "large");
    const batch = batchOf([textRecord(null, "v".repeat(900_000))]);
    for (let i = 0; i < 20; i += 1)
      await produce(connection, { topic: "large", partition: 0 }, batch);
    assert.equal((await readAll(connection, { topic: "large", partition: 0 })).length, 20);
  }
  const beforeBytes = await residentBytes(broker.pid);
  const nonReader = await WireConnection.open(broker);
  openConnections.push(nonReader);
  nonReader.socket.pause();
  const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 20_000_000 }];
  const draft = {
    maxWaitMs: 0,
    minBytes: 1,
    maxBytes: 20_000_000,
    topics: [{ topic: "large", partitions }],
  };
  for (let i = 0; i < 200; i += 1) nonReader.send(requestFrame(calls.fetch, 11, draft, i));
  await until(
    "the first response",
    RESPONSE_MS_MAX,
    () => nonReader.socket.readableLength || undefined,
  );
  // A broker without backpressure would handle a fetch at least as often as it serves others.
  for (let i = 0; i < RESPONSIVENESS_CHECKS; i += 1) await checkResponsive(broker, writer);
  const grownBytes = (await residentBytes(broker.pid)) - beforeBytes;
  assert.ok(grownBytes < 2 * GROWTH_BYTES_MAX, `memory grew by ${grownBytes} bytes`);
}
