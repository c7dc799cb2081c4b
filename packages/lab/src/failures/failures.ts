import { TICK_MS, type SteadyWriter } from "./steady-writer.ts";

/** What the script of a failure acts on. */
export interface Scene {
  /** The brokers that hold the topic; the first one leads its partition 0. */
  readonly brokerIds: readonly number[];
  readonly writer: Pick<SteadyWriter, "tickMs">;
  /** Between 0 and 1, and the same for all contestants: it varies the moment of the failure. */
  readonly chance: number;
  readonly wait: (ms: number) => Promise<void>;
  /** Each acts on all given brokers at once. */
  readonly takeDown: (
    how: "kill" | "stop" | "losePower",
    brokerIds: readonly number[],
  ) => Promise<void>;
  readonly start: (brokerIds: readonly number[]) => Promise<void>;
}

export interface Failure {
  readonly description: string;
  /** About how long one takes on a real cluster. */
  readonly realMs: number;
  /** Its share of the time for simulated failures. */
  readonly weight: number;
  /** What befalls the brokers. The failure without a script kills a consumer. */
  readonly script?: (scene: Scene) => Promise<void>;
}

/** Linux writes dirty pages back at this age (vm.dirty_expire_centisecs). */
export const WRITE_BACK_MS = 30_000;
/** Followers are a few milliseconds behind, so only a dense load has records in that window. */
export const DENSE_TICK_MS = 2;

const table = {
  "leader killed": {
    description:
      "A broker that leads partitions gets kill -9 under load, and starts again after 30 s.",
    realMs: 55_000,
    // Its outcome depends most on the moment.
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
      // Some records are older than the write-back, so the loss is not simply all that was sent.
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

/** The four failures by which durability and availability are measured. */
export const failures: Readonly<Record<FailureName, Failure>> = table;
export const failureNames = Object.keys(table) as readonly FailureName[];
