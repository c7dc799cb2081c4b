import { once } from "node:events";
import * as net from "node:net";
import { setTimeout as after } from "node:timers/promises";
import { newDirectory } from "@naru/harness/temp-directories";
import { freePort } from "@naru/harness/ports";
import { output } from "@naru/harness/processes";
import { limit } from "../../brokers/limit.ts";
import type { Contestant, MeasuredBroker } from "../../brokers/measured-broker.ts";
import { compiled } from "../../load/compiled.ts";
import { rawLoad } from "../../load/raw/raw-load.ts";
import { produceRequests } from "../../load/raw/raw-requests.ts";
import { untilAcknowledged, untilListening } from "../../load/serving.ts";
import { temporaryTopic } from "../../load/topics.ts";
import { countCpu, memoryOf } from "../../measure/process-usage.ts";
import { percentile } from "../../measure/spread.ts";
import { remove } from "../testbed.ts";
import { BEFORE, Figure, KAFKA, LIMIT, OURS, OURS_AGAIN } from "../figure.ts";
import { ONE_RECORD } from "../loads.ts";
import type { Row } from "../row.ts";
import { interleave, type Setting } from "../setting.ts";

/** Time for a broker to finish its post-startup garbage collection and become idle. */
const CALM_MS = 10_000;
const IDLE_MS = 3_000;
const SETTLE_MS = 1_000;
const MANY = 1_000;

interface Started {
  readonly name: string;
  readonly contestant: Contestant;
  readonly broker: MeasuredBroker;
  readonly atMs: number;
}

class Figures {
  readonly listens = new Figure();
  readonly fresh = new Figure();
  readonly existing = new Figure();
  readonly killed = new Figure();
  readonly idleMb = new Figure();
  readonly idlePercent = new Figure();
  readonly manyPartitions = new Figure();
  readonly manyPartitionsMb = new Figure();
  readonly manyConnectionsMb = new Figure();
}

/** Measures startup time and idle cost, while no load is running. */
export async function startRows(setting: Setting): Promise<Row[]> {
  const found = new Figures();
  // Populate Naru's compile cache, which is written one second after the first start.
  for (const [name, contestant] of setting.contestants) {
    if (name === KAFKA) continue;
    const broker = await contestant.spawn();
    await untilAcknowledged(broker, "first");
    await after(2 * SETTLE_MS);
    await remove(broker);
  }
  for (let round = 0; round < setting.longRounds; round += 1) {
    const contestants = [...setting.contestants];
    await oneRound(round % 2 === 0 ? contestants : contestants.toReversed(), setting, found);
  }
  const first = "ms from process start to first record";
  const absolute = (atMost: number) => ({ atMost, isAbsolute: true }) as const;
  const below = { atMost: 1 };
  const { later, earliest } = await inProcess(setting);
  return [
    { label: `${first}: new directory`, figure: found.fresh, aim: { atMost: 1 / 40 } },
    { label: `${first}: existing directory`, figure: found.existing, aim: { atMost: 1 / 40 } },
    { label: `${first}: after kill -9`, figure: found.killed, aim: { atMost: 1 / 100 } },
    { label: `${first}: 1,000 partitions`, figure: found.manyPartitions, aim: below },
    { label: "ms until it listens", figure: found.listens, peer: LIMIT, aim: { atMost: 2 } },
    { label: "ms from startBroker to first record: later", figure: later, aim: absolute(10) },
    { label: "the same, first in a process", figure: earliest, aim: absolute(60) },
    { label: "idle: MB", figure: found.idleMb, aim: absolute(70) },
    { label: "idle: % of a core", figure: found.idlePercent, aim: absolute(0.3) },
    { label: "MB with 1,000 partitions", figure: found.manyPartitionsMb, aim: below },
    { label: "MB with 1,000 idle connections", figure: found.manyConnectionsMb, aim: below },
  ];
}

async function oneRound(
  contestants: readonly [string, Contestant][],
  { progress }: Setting,
  found: Figures,
): Promise<void> {
  const started: Started[] = [];
  for (const [name, contestant] of contestants) {
    progress(`starts of ${name}`);
    if (name !== KAFKA) await remove(await threeStarts(name, contestant, found));
    const broker = await threeStarts(name, contestant, found);
    started.push({ name, contestant, broker, atMs: performance.now() });
    const bare = await timed(limit, newDirectory("bench-start"), untilListening);
    found.listens.add(LIMIT, bare.ms);
    await remove(bare.broker);
  }
  await Promise.all(started.map((each) => idle(each, found)));
  for (const each of started) {
    progress(`1,000 connections and partitions of ${each.name}`);
    await connected(each, found);
    await remove(await grown(each, found));
  }
}

async function timed(
  contestant: Contestant,
  directory: string,
  isDone: (broker: MeasuredBroker, sinceMs: () => number) => Promise<void>,
): Promise<{ broker: MeasuredBroker; ms: number }> {
  const port = await freePort();
  const startMs = performance.now();
  const sinceMs = (): number => performance.now() - startMs;
  const broker = await contestant.spawn({ directory, port });
  await isDone(broker, sinceMs);
  return { broker, ms: sinceMs() };
}

/**
 * Measures three starts: with a new directory, after a clean shutdown, and after a kill. Kafka's
 * first start includes `kafka-storage format`, which a user must run first.
 */
async function threeStarts(
  name: string,
  contestant: Contestant,
  found: Figures,
): Promise<MeasuredBroker> {
  const directory = newDirectory("bench-start");
  const start = async (figure: Figure): Promise<MeasuredBroker> => {
    const { broker, ms } = await timed(contestant, directory, async (started, sinceMs) => {
      await untilListening(started);
      if (figure === found.existing) found.listens.add(name, sinceMs());
      await untilAcknowledged(started, "first");
    });
    figure.add(name, ms);
    return broker;
  };
  await (await start(found.fresh)).stop();
  await (await start(found.existing)).kill();
  return start(found.killed);
}

async function idle({ name, broker, atMs }: Started, found: Figures): Promise<void> {
  await after(Math.max(0, atMs + CALM_MS - performance.now()));
  const cpuSeconds = countCpu(broker.pid);
  await after(IDLE_MS);
  found.idlePercent.add(name, (100 * cpuSeconds()) / (IDLE_MS / 1_000));
  found.idleMb.add(name, memoryOf(broker.pid).nowMb);
}

async function connected({ name, broker }: Started, found: Figures): Promise<void> {
  const sockets: net.Socket[] = [];
  while (sockets.length < MANY) {
    sockets.push(net.connect(broker.port, broker.host));
    await once(sockets.at(-1)!, "connect");
  }
  await untilAcknowledged(broker, "first");
  found.manyConnectionsMb.add(name, memoryOf(broker.pid).nowMb);
  for (const socket of sockets) socket.destroy();
}

/** Produces a record to each of 1,000 partitions, and measures the broker's restart. */
async function grown(
  { name, contestant, broker }: Started,
  found: Figures,
): Promise<MeasuredBroker> {
  await temporaryTopic(broker, { topic: "many", partitions: MANY });
  const requests = produceRequests("many", { ...ONE_RECORD, partitions: MANY });
  await rawLoad(broker, requests, { connections: 1, depth: 5, count: MANY });
  await broker.stop();
  const again = await timed(contestant, broker.directory, (each) =>
    untilAcknowledged(each, "many"),
  );
  found.manyPartitions.add(name, again.ms);
  await after(SETTLE_MS);
  found.manyPartitionsMb.add(name, memoryOf(again.broker.pid).nowMb);
  return again.broker;
}

async function inProcess(setting: Setting): Promise<{ later: Figure; earliest: Figure }> {
  const [later, earliest] = [new Figure(), new Figure()];
  const currentProgram = await compiled("in-process");
  const programs = new Map([OURS, OURS_AGAIN].map((name) => [name, currentProgram]));
  if (setting.before !== undefined)
    programs.set(BEFORE, await compiled("in-process", [], setting.before));
  for (const [name, program] of interleave([...programs], setting.rounds)) {
    const [first, ...rest] = JSON.parse(await output(process.execPath, [program])) as number[];
    earliest.add(name, first!);
    later.add(name, percentile(rest, 0.5));
  }
  return { later, earliest };
}
