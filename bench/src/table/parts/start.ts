import { once } from "node:events";
import * as net from "node:net";
import { setTimeout as after } from "node:timers/promises";
import { newDirectory } from "@naru/harness/temp-directories";
import { freePort } from "@naru/harness/ports";
import { output } from "@naru/harness/processes";
import { upperBoundServer } from "../../brokers/limit.ts";
import type { Contestant, MeasuredBroker } from "../../brokers/measured-broker.ts";
import { bundleProgram } from "../../load/bundle-program.ts";
import { rawLoad } from "../../load/raw/raw-load.ts";
import { produceRequests } from "../../load/raw/raw-requests.ts";
import { untilAcknowledged, untilListening } from "../../load/serving.ts";
import { temporaryTopic } from "../../load/topics.ts";
import { countCpu, memoryOf } from "../../measure/process-usage.ts";
import { percentile } from "../../measure/spread.ts";
import { removeBroker } from "../testbed.ts";
import { BASELINE, Figure, KAFKA, UPPER_BOUND, NARU, NARU_CONTROL } from "../figure.ts";
import { ONE_RECORD } from "../loads.ts";
import type { Row } from "../row.ts";
import { interleave, type TableConfig } from "../table-config.ts";

/** Time for a broker to finish its post-startup garbage collection and become idle. */
const BECOME_IDLE_MS = 10_000;
const IDLE_MS = 3_000;
const SETTLE_MS = 1_000;
const MANY = 1_000;

interface StartedBroker {
  readonly name: string;
  readonly contestant: Contestant;
  readonly broker: MeasuredBroker;
  readonly atMs: number;
}

class Figures {
  readonly listenMs = new Figure();
  readonly firstStartMs = new Figure();
  readonly restartMs = new Figure();
  readonly restartAfterKillMs = new Figure();
  readonly idleMb = new Figure();
  readonly idlePercent = new Figure();
  readonly manyPartitions = new Figure();
  readonly manyPartitionsMb = new Figure();
  readonly manyConnectionsMb = new Figure();
}

/** Measures startup time and idle cost, while no load is running. */
export async function startRows(setting: TableConfig): Promise<Row[]> {
  const figures = new Figures();
  // Populate Naru's compile cache, which is written one second after the first start.
  for (const [name, contestant] of setting.contestants) {
    if (name === KAFKA) continue;
    const broker = await contestant.spawn();
    await untilAcknowledged(broker, "first");
    await after(2 * SETTLE_MS);
    await removeBroker(broker);
  }
  for (let round = 0; round < setting.longRounds; round += 1) {
    const contestants = [...setting.contestants];
    await measureRound(round % 2 === 0 ? contestants : contestants.toReversed(), setting, figures);
  }
  const first = "ms from process start to first record";
  const absolute = (atMost: number) => ({ atMost, isAbsolute: true }) as const;
  const atMostPeer = { atMost: 1 };
  const { later, earliest } = await measureInProcess(setting);
  return [
    { label: `${first}: new directory`, figure: figures.firstStartMs, goal: { atMost: 1 / 40 } },
    { label: `${first}: existing directory`, figure: figures.restartMs, goal: { atMost: 1 / 40 } },
    {
      label: `${first}: after kill -9`,
      figure: figures.restartAfterKillMs,
      goal: { atMost: 1 / 100 },
    },
    { label: `${first}: 1,000 partitions`, figure: figures.manyPartitions, goal: atMostPeer },
    {
      label: "ms until it listens",
      figure: figures.listenMs,
      peer: UPPER_BOUND,
      goal: { atMost: 2 },
    },
    { label: "ms from startBroker to first record: later", figure: later, goal: absolute(10) },
    { label: "the same, first in a process", figure: earliest, goal: absolute(60) },
    { label: "idle: MB", figure: figures.idleMb, goal: absolute(70) },
    { label: "idle: % of a core", figure: figures.idlePercent, goal: absolute(0.3) },
    { label: "MB with 1,000 partitions", figure: figures.manyPartitionsMb, goal: atMostPeer },
    {
      label: "MB with 1,000 idle connections",
      figure: figures.manyConnectionsMb,
      goal: atMostPeer,
    },
  ];
}

async function measureRound(
  contestants: readonly [string, Contestant][],
  { progress }: TableConfig,
  figures: Figures,
): Promise<void> {
  const started: StartedBroker[] = [];
  for (const [name, contestant] of contestants) {
    progress(`starts of ${name}`);
    if (name !== KAFKA) await removeBroker(await measureThreeStarts(name, contestant, figures));
    const broker = await measureThreeStarts(name, contestant, figures);
    started.push({ name, contestant, broker, atMs: performance.now() });
    const bare = await timeStartup(upperBoundServer, newDirectory("bench-start"), untilListening);
    figures.listenMs.add(UPPER_BOUND, bare.ms);
    await removeBroker(bare.broker);
  }
  await Promise.all(started.map((each) => measureIdle(each, figures)));
  for (const each of started) {
    progress(`1,000 connections and partitions of ${each.name}`);
    await measureManyConnections(each, figures);
    await removeBroker(await measureManyPartitions(each, figures));
  }
}

async function timeStartup(
  contestant: Contestant,
  directory: string,
  waitUntilReady: (broker: MeasuredBroker, elapsedMs: () => number) => Promise<void>,
): Promise<{ broker: MeasuredBroker; ms: number }> {
  const port = await freePort();
  const startMs = performance.now();
  const elapsedMs = (): number => performance.now() - startMs;
  const broker = await contestant.spawn({ directory, port });
  await waitUntilReady(broker, elapsedMs);
  return { broker, ms: elapsedMs() };
}

/**
 * Measures three starts: with a new directory, after a clean shutdown, and after a kill. Kafka's
 * first start includes `kafka-storage format`, which a user must run first.
 */
async function measureThreeStarts(
  name: string,
  contestant: Contestant,
  figures: Figures,
): Promise<MeasuredBroker> {
  const directory = newDirectory("bench-start");
  const start = async (figure: Figure): Promise<MeasuredBroker> => {
    const { broker, ms } = await timeStartup(contestant, directory, async (started, elapsedMs) => {
      await untilListening(started);
      if (figure === figures.restartMs) figures.listenMs.add(name, elapsedMs());
      await untilAcknowledged(started, "first");
    });
    figure.add(name, ms);
    return broker;
  };
  await (await start(figures.firstStartMs)).stop();
  await (await start(figures.restartMs)).kill();
  return start(figures.restartAfterKillMs);
}

async function measureIdle({ name, broker, atMs }: StartedBroker, figures: Figures): Promise<void> {
  await after(Math.max(0, atMs + BECOME_IDLE_MS - performance.now()));
  const cpuSeconds = countCpu(broker.pid);
  await after(IDLE_MS);
  figures.idlePercent.add(name, (100 * cpuSeconds()) / (IDLE_MS / 1_000));
  figures.idleMb.add(name, memoryOf(broker.pid).nowMb);
}

async function measureManyConnections(
  { name, broker }: StartedBroker,
  figures: Figures,
): Promise<void> {
  const sockets: net.Socket[] = [];
  while (sockets.length < MANY) {
    sockets.push(net.connect(broker.port, broker.host));
    await once(sockets.at(-1)!, "connect");
  }
  await untilAcknowledged(broker, "first");
  figures.manyConnectionsMb.add(name, memoryOf(broker.pid).nowMb);
  for (const socket of sockets) socket.destroy();
}

/** Produces a record to each of 1,000 partitions, and measures the broker's restart. */
async function measureManyPartitions(
  { name, contestant, broker }: StartedBroker,
  figures: Figures,
): Promise<MeasuredBroker> {
  await temporaryTopic(broker, { topic: "many", partitions: MANY });
  const requests = produceRequests("many", { ...ONE_RECORD, partitions: MANY });
  await rawLoad(broker, requests, { connections: 1, depth: 5, count: MANY });
  await broker.stop();
  const restart = await timeStartup(contestant, broker.directory, (each) =>
    untilAcknowledged(each, "many"),
  );
  figures.manyPartitions.add(name, restart.ms);
  await after(SETTLE_MS);
  figures.manyPartitionsMb.add(name, memoryOf(restart.broker.pid).nowMb);
  return restart.broker;
}

async function measureInProcess(
  setting: TableConfig,
): Promise<{ later: Figure; earliest: Figure }> {
  const [later, earliest] = [new Figure(), new Figure()];
  const currentProgram = await bundleProgram("in-process");
  const programs = new Map([NARU, NARU_CONTROL].map((name) => [name, currentProgram]));
  if (setting.baselineCheckout !== undefined)
    programs.set(BASELINE, await bundleProgram("in-process", [], setting.baselineCheckout));
  for (const [name, program] of interleave([...programs], setting.rounds)) {
    const [first, ...rest] = JSON.parse(await output(process.execPath, [program])) as number[];
    earliest.add(name, first!);
    later.add(name, percentile(rest, 0.5));
  }
  return { later, earliest };
}
