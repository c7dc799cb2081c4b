// Runs each random history twice: with idle partitions, and with sessions that read every partition
// for every request. The responses, their times, the fetch metric and the leader's view of its
// follower must be equal.
import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import { SimulatedRandom } from "@naru/runtime/simulated";
import { batch, marker } from "../log/log.fixture.ts";
import type { Partition } from "../partition/partition.ts";
import { fullAccess, noAccess } from "../security/access.ts";
import { withBroker } from "./api.fixture.ts";
import {
  asFollower,
  changeMetadata,
  replicatedRig,
  SessionReader,
} from "./fetch-activity.fixture.ts";
import { FetchSessionCache } from "./fetch-session-cache.ts";
import { Client, NEWEST, offsetsOf, requestOf } from "./fetch.fixture.ts";
import type { RecordRig } from "./record.fixture.ts";

const SEEDS = bySize({ small: 3, medium: 16 });
const STEPS = 200;
const PARTITIONS = 4;

class FullScanCache extends FetchSessionCache {
  override create(...args: Parameters<FetchSessionCache["create"]>) {
    const session = super.create(...args);
    if (session) session.activity.markIdle = () => {};
    return session;
  }
}

interface Step {
  readonly rig: RecordRig;
  readonly client: Client;
  readonly acls: typeof fullAccess;
  readonly partition: Partition;
  readonly reader: SessionReader;
  /** Selects the fault, instead of its repair. */
  readonly isFault: boolean;
}

function append(partition: Partition, bytes: Uint8Array) {
  if (partition.isLeader)
    partition.append({ bytes, requiredAcks: 1, origin: "coordinator", done() {} });
}

function evaluateIsr({ rig, partition }: Step) {
  if (!partition.isLeader) return;
  const wanted = partition.inSync.evaluate({
    nowMs: rig.clock.monotonicMs(),
    highWatermark: partition.highWatermark,
    leaderEndOffset: partition.effectiveEndOffset,
    lagTimeMaxMs: 500,
    leader: { brokerId: 1, brokerEpoch: 1 },
    broker: () => ({ epoch: 1, isActive: true }),
  });
  partition.onIsrEvaluated();
  const isr = wanted?.map(({ brokerId }) => brokerId);
  if (isr) partition.onIsrChanged({ isr, partitionEpoch: partition.partitionEpoch + 1 });
}

const changes: Record<string, (step: Step) => unknown> = {
  append: ({ partition }) => append(partition, batch()),
  "append everywhere": ({ rig }) => {
    for (const partition of rig.replicas.all()) append(partition, batch());
  },
  begin: ({ partition }) =>
    append(partition, batch({ producerId: 1, sequence: 0, isTransactional: true })),
  abort: ({ partition }) => append(partition, marker("ABORT", { producerId: 1 })),
  "delete records": ({ partition }) => partition.log.raiseLogStartOffset(partition.highWatermark),
  elect: ({ partition, isFault }) =>
    changeMetadata(partition, { leader: isFault ? 2 : 1, leaderEpoch: partition.leaderEpoch + 1 }),
  truncate: ({ partition: { isFollower, log }, rig }) =>
    isFollower && rig.clock.run(log.truncateFullyAndStartAt(log.logEndOffset + 1)),
  "shrink the ISR": ({ partition }) =>
    partition.onIsrChanged({ isr: [1], partitionEpoch: partition.partitionEpoch + 1 }),
  "delete the replica": ({ rig, partition, isFault }) => {
    if (!isFault || partition.index > 0) return;
    partition.retire();
    rig.replicas.remove(partition);
  },
  "change ACLs": ({ rig, acls, isFault }) => {
    acls.allows = () => !isFault;
    rig.metadata = { ...rig.metadata, acls: Object.create(rig.metadata.acls) };
  },
  "change the principal": ({ client, acls, isFault }) =>
    (client.access = isFault ? noAccess : acls),
  "register the follower": ({ rig, isFault }) =>
    (rig.metadata = withBroker(rig.metadata, { id: 2, epoch: isFault ? 2 : 1 })),
  "stale follower fetch": ({ client, partition: { index, log } }) =>
    client.start(requestOf([{ partition: index, offset: log.logStartOffset }], asFollower), NEWEST),
  forget: ({ reader, partition }) => reader.positions.delete(partition.index),
  seek: ({ reader, rig }) => {
    for (const { index, log, leaderEpoch } of rig.replicas.all())
      reader.positions.set(index, {
        fetchOffset: log.logStartOffset,
        currentLeaderEpoch: leaderEpoch,
      });
  },
  "new session": ({ reader }) => reader.isFetching || reader.session.renew(),
};

async function historyOf(seed: number, Cache: typeof FetchSessionCache) {
  const random = new SimulatedRandom(seed);
  const pick = <Item>(items: readonly Item[]) => items[random.integer(items.length)]!;
  const rig = await replicatedRig(PARTITIONS);
  const client = new Client(rig, Cache);
  const acls = (client.access = { ...fullAccess });
  const readers = [asFollower, {}].map((request) => new SessionReader(client, PARTITIONS, request));
  // Each history omits some changes, so that the others also occur without errors.
  const names = Object.keys(changes).filter((name) => name === "append" || random.integer(2) === 0);
  const history: string[] = [];
  const counters = rig.partition("orders").counters!;

  const fetch = async (reader: SessionReader) => {
    const line = history.push("no response") - 1;
    const { responses } = await reader.fetch({
      maxWaitMs: pick([0, 70, 370]),
      minBytes: pick([1, 1, 200]),
      maxBytes: pick([1, 100_000]),
      isolationLevel: (seed + Math.floor(line / 150)) % 2,
    });
    const partitions = responses[0]?.partitions.map((each) => ({
      ...each,
      records: offsetsOf(each),
    }));
    history[line] = JSON.stringify([rig.clock.monotonicMs(), partitions]);
  };

  for (let count = 0; count < STEPS; count += 1) {
    const partitions = [...rig.replicas.all()];
    const isFault = random.integer(3) === 0;
    const step = { rig, client, acls, partition: pick(partitions), reader: pick(readers), isFault };
    const name = random.integer(3) === 0 ? pick(names) : "nothing";
    await changes[name]?.(step);
    await rig.clock.advance(50);
    evaluateIsr(step);

    for (const reader of readers)
      if (!reader.isFetching && random.integer(2) === 0) void fetch(reader);
    await rig.clock.advance(50);

    const { isr, inSync, isLeader } = step.partition;
    const fetchCount = counters.totalFetchRequests + counters.idleFetchCount();
    const hasFetched = isLeader && inSync.allFetchedAfter(rig.clock.monotonicMs() - 200);
    history.push(JSON.stringify([name, step.partition.index, isr, hasFetched, fetchCount]));
  }
  return history;
}

test("a session with idle partitions behaves like one that reads every partition", async () => {
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const expected = await historyOf(seed, FullScanCache);
    const actual = await historyOf(seed, FetchSessionCache);

    for (const [line, text] of expected.entries()) {
      const before = expected.slice(Math.max(0, line - 6), line + 1).join("\n");
      assert.equal(actual[line], text, `seed ${seed}:\n${before}\nbut found\n${actual[line]}`);
    }
  }
});
