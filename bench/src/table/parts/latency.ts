import { endToEnd } from "../../load/raw/end-to-end.ts";
import type { Testbed } from "../testbed.ts";
import type { Row } from "../row.ts";

const TRIAL_MS = 1_000;

/** Measures end-to-end latency, from the Produce request to the Fetch response. */
export async function* latencyRows(testbed: Testbed): AsyncGenerator<Row> {
  const goal = { atMost: 2 / 3 };
  for (const acks of [1, -1]) {
    for (const perSecond of [200, 1_000, 10_000]) {
      const measured = await testbed.measure({
        name: `end to end, ${perSecond.toLocaleString("en")} records/s, acks=${acks === 1 ? 1 : "all"}`,
        isLong: true,
        run: ({ broker, topic, lengthScale }) =>
          endToEnd(broker, { topic, perSecond, acks, ms: lengthScale ** 2 * TRIAL_MS }),
      });
      yield { ...measured.row("average ms", measured.averageMs), goal };
      yield { ...measured.row("p99 ms", measured.p99Ms), goal };
    }
  }
}
