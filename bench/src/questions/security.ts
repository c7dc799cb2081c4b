import assert from "node:assert/strict";
import { once } from "node:events";

import net from "node:net";
import path from "node:path";
import tls from "node:tls";
import { Kafka } from "@naru/client";

import { silentLogger } from "@naru/runtime";
import { naruCommand } from "../../../conformance/src/naru/broker.ts";
import { newFolder } from "../../../conformance/src/runner/folders.ts";
import { freePort } from "../../../conformance/src/runner/ports.ts";
import { until } from "../../../conformance/src/runner/waiting.ts";
import { grant } from "../../../conformance/src/security/secured-broker.ts";
import { TestKeys } from "../../../conformance/src/security/test-keys.ts";
import { calls } from "../../../conformance/src/wire/calls.ts";
import { requestFrame, WireConnection } from "../../../conformance/src/wire/connection.ts";
import { batchOf, textRecord } from "../../../conformance/src/wire/topic.ts";
import { apacheKafka } from "../brokers/apache-kafka.ts";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import { spawnBroker } from "../brokers/spawned-broker.ts";
import { cpuSecondsOf, memoryOf } from "../measure/process-usage.ts";
import { Spreads } from "../measure/spread.ts";
import type { Question } from "../question.ts";

const MB = 2 ** 20;
const DEPTH = 5;
const TURN_COUNT = 4;
/** A slow broker gets fewer requests. */
const SENDING_MS_MAX = 2_000;
const columns = ["unbatched requests a CPU-second", "CPU ms a MB", "with TLS", "TLS more"];
const authorizer = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  // Only topics get ACLs, so the node and the making of ACLs need no superuser.
  "allow.everyone.if.no.acl.found": "true",
};

interface Side {
  readonly name: string;
  readonly broker: MeasuredBroker;
  readonly port: number;
  /** undefined on a broker without authorizer and TLS. */
  readonly tlsPort: number | undefined;
}

export const securityQuestion: Question = {
  name: "security",
  about: "what 10,000 ACLs cost a Produce of one record, and what TLS costs a MB that is received",
  async ask(report, { rounds }) {
    const keys = await TestKeys.make(newFolder("bench-keys"));
    const beside = process.env["NARU_BENCH_BESIDE"];
    const starts = [start("Naru", naruCommand), start("Naru, ACLs", naruCommand, keys)];
    if (beside !== undefined)
      starts.push(start("the other checkout", path.join(beside, "bin", "naru")));
    else if ((await apacheKafka.missing()) === undefined)
      starts.push(start("Apache Kafka"), start("Apache Kafka, ACLs", undefined, keys));
    const sides = await Promise.all(starts);
    const spreads = new Spreads();
    // Round 0 warms up and counts for nothing.
    for (let round = 0; round <= rounds; round += 1) {
      for (const side of round % 2 === 0 ? sides : sides.toReversed()) {
        const figures = await measure(side, keys);
        if (round > 0)
          for (const [index, figure] of figures.entries())
            spreads.of(side.name, columns[index]!).add(figure);
      }
    }
    report.table([
      ["", ...columns, "MB at most"],
      ...sides.map(({ name, broker }) => [
        name,
        ...columns.map((column) => spreads.of(name, column).toString()),
        memoryOf(broker.pid).peakMb.toFixed(0),
      ]),
    ]);
    for (const { broker } of sides) await broker.kill();
  },
};

/** Ours by its command, else Apache Kafka; with keys it has ACLs and a second listener for TLS. */
async function start(name: string, command?: string, keys?: TestKeys): Promise<Side> {
  const [port, controllerPort, tlsPort] = [
    await freePort(),
    await freePort(),
    keys && (await freePort()),
  ];
  const listeners = `PLAINTEXT://127.0.0.1:${port}${keys === undefined ? "" : `,SSL://127.0.0.1:${tlsPort}`}`;
  const folder = newFolder("bench-security");
  const settings = {
    listeners: `${listeners},CONTROLLER://127.0.0.1:${controllerPort}`,
    "advertised.listeners": listeners,
    "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT",
    "controller.quorum.bootstrap.servers": `127.0.0.1:${controllerPort}`,
    "log.dirs": folder,
    "log.segment.delete.delay.ms": "0",
    ...(keys && { ...keys.settings, ...authorizer }),
  };
  const words = Object.entries(settings).flatMap((pair) => ["--set", pair.join("=")]);
  const broker =
    command === undefined
      ? await apacheKafka.spawn({ folder, settings })
      : spawnBroker([command, "start", ...words], { port, folder });
  await using kafka = new Kafka({ bootstrapServers: `127.0.0.1:${port}`, logger: silentLogger });
  await until(name, 120_000, () => kafka.admin().describeCluster());
  // A tenth of them names the measured topic by a prefix, for other users.
  const others = Array.from({ length: 9_999 }, (_, index) =>
    grant(`user${index}`, ["write"], { topic: index % 10 === 0 ? "measured-" : `topic${index}` }),
  );
  if (keys !== undefined)
    await kafka
      .admin()
      .createAcls([...others.flat(), ...grant("ANONYMOUS", ["all"], { topic: "measured-" })]);
  return { name, broker, port, tlsPort };
}

async function measure(side: Side, keys: TestKeys): Promise<number[]> {
  const { port, tlsPort, broker } = side;
  const topic = `measured-${Date.now()}`;
  await using kafka = new Kafka({ bootstrapServers: `127.0.0.1:${port}`, logger: silentLogger });
  await kafka.admin().createTopic({ name: topic });
  const cost = (socket: net.Socket, bytes: number, count: number): Promise<number> =>
    secondsPerRequest(broker, socket, { topic, bytes, count });
  const figures = [1 / (await cost(net.connect(port, "127.0.0.1"), 100, 50_000))];
  if (tlsPort !== undefined) {
    const ca = keys.authority.certificate;
    let [plain, secured] = [0, 0];
    // In turns, because a write costs more or less as the page cache fills.
    for (let turn = 0; turn < TURN_COUNT; turn += 1) {
      const msPerMb = async (socket: net.Socket): Promise<number> =>
        (4_000 * (await cost(socket, MB / 4, 250))) / TURN_COUNT;
      for (const hasTls of turn % 2 === 0 ? [false, true] : [true, false]) {
        if (hasTls) secured += await msPerMb(tls.connect(tlsPort, "127.0.0.1", { ca }));
        else plain += await msPerMb(net.connect(port, "127.0.0.1"));
      }
    }
    figures.push(plain, secured, secured - plain);
  }
  await kafka.admin().deleteTopic(topic);
  return figures;
}

/** Sends one record a request, five requests at a time; each must succeed. */
async function secondsPerRequest(
  { pid }: MeasuredBroker,
  socket: net.Socket,
  { topic, bytes, count }: { topic: string; bytes: number; count: number },
): Promise<number> {
  await once(socket.setNoDelay(), "connect");
  using connection = new WireConnection(socket);
  const records = batchOf([textRecord(null, "x".repeat(bytes), Date.now())]);
  const request = {
    acks: 1,
    timeoutMs: 30_000,
    topicData: [{ name: topic, partitionData: [{ index: 0, records }] }],
  };
  const offset = async (): Promise<number> =>
    (await connection.response(calls.produce, 12, request)).responses[0]!.partitionResponses[0]!
      .baseOffset;
  const first = await until("a leader", 30_000, () =>
    offset().then((found) => (found < 0 ? undefined : found)),
  );
  const frames = Buffer.concat(
    Array.from({ length: DEPTH }, () => requestFrame(calls.produce, 12, request, 0)),
  );
  const before = cpuSecondsOf(pid);
  const endMs = performance.now() + SENDING_MS_MAX;
  let sent = 0;
  for (; sent < count && performance.now() < endMs; sent += DEPTH) {
    connection.send(frames);
    for (let left = DEPTH; left > 0; left -= 1) await connection.frame();
  }
  const seconds = cpuSecondsOf(pid) - before;
  assert.equal(await offset(), first + sent + 1);
  return seconds / sent;
}
