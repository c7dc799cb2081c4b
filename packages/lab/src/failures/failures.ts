import { TICK_MS, type SteadyWriter } from "./steady-writer.ts";

/** The context that a failure script uses to control the cluster. */
export interface ScriptContext {
  /** The brokers that host the topic. The first one is the leader of partition 0. */
  readonly brokerIds: readonly number[];
  readonly writer: Pick<SteadyWriter, "tickMs">;
  /** A random number in [0, 1) that varies the failure's timing. Equal for all candidates. */
  readonly chance: number;
  readonly wait: (ms: number) => Promise<void>;
  /** Takes all given brokers down concurrently. */
  readonly takeDown: (
    method: "kill" | "stop" | "losePower",
    brokerIds: readonly number[],
  ) => Promise<void>;
  readonly start: (brokerIds: readonly number[]) => Promise<void>;
}

export interface Failure {
  readonly description: string;
  /** Approximate duration of one trial on a real cluster. */
  readonly realMs: number;
  /** Relative share of the time budget for simulated failures. */
  readonly weight: number;
  /** Injects the broker failures. A scenario without a script kills a consumer instead. */
  readonly script?: (context: ScriptContext) => Promise<void>;
}

/** Age at which Linux writes dirty pages to disk (vm.dirty_expire_centisecs). */
export const WRITE_BACK_MS = 30_000;
/** Followers lag by a few milliseconds, so only frequent writes leave records unreplicated. */
export const DENSE_TICK_MS = 2;

const table = {
  "leader killed": {
    description:
      "A broker that leads partitions gets kill -9 under load, and starts again after 30 s.",
    realMs: 55_000,
    // Gets the most repetitions, because its outcome depends most on timing.
    weight: 4,
    async script({ brokerIds, writer, chance, wait, takeDown, start }) {
      const leader = brokerIds.slice(0, 1);
      writer.tickMs = DENSE_TICK_MS;
      await wait(TICK_MS + 100 + chance * 100);
      await takeDown("kill", leader);
      writer.tickMs = TICK_MS;
      await wait(30_000);
      await start(leader);
    },
  },
  "one broker left": {
    description:
      "Two brokers are stopped in order. 30 s later the third loses its power; the two start at once, the third a minute later.",
    realMs: 125_000,
    weight: 2,
    async script({ brokerIds, wait, takeDown, start }) {
      const [last, others] = [brokerIds.slice(0, 1), brokerIds.slice(1)];
      for (const brokerId of others) await takeDown("stop", [brokerId]);
      await wait(30_000);
      await takeDown("losePower", last);
      await Promise.all([start(others), wait(60_000)]);
      await start(last);
    },
  },
  "power cut": {
    description: "All brokers lose their power at once, and start again after 10 s.",
    realMs: 60_000,
    weight: 1,
    async script({ brokerIds, wait, takeDown, start }) {
      // Waits past the writeback interval, so that some records reach the disk and survive.
      await wait(WRITE_BACK_MS + 3_000);
      await takeDown("losePower", brokerIds);
      await wait(10_000);
      await start(brokerIds);
    },
  },
  "consumer killed": {
    description: "One of three consumers of a group gets kill -9.",
    realMs: 60_000,
    weight: 1,
  },
} satisfies Record<string, Failure>;

export type FailureName = keyof typeof table;

/** The four failure scenarios that measure durability and availability. */
export const failures: Readonly<Record<FailureName, Failure>> = table;
export const failureNames = Object.keys(table) as readonly FailureName[];
