import type { Testbed } from "../testbed.ts";
import { UPPER_BOUND } from "../figure.ts";
import { LARGE_RECORDS, rawFetch, SMALL_RECORDS } from "../loads.ts";
import type { Row } from "../row.ts";

/**
 * Naru serves the newest records from memory (`naru.hot.tail.bytes`), and older ones from files.
 */
const NEWEST = { writtenMb: 16, readMb: 15 };
const OLDER = { writtenMb: 130, readMb: 60 };

export async function* fetchRows(testbed: Testbed): AsyncGenerator<Row> {
  const newest = await testbed.measure(
    rawFetch("fetch, just written", { ...LARGE_RECORDS, ...NEWEST }),
  );
  yield { ...newest.row("MB/CPU-s", newest.mbPerCpuSecond), goal: { atLeast: 1.8 } };
  for (const { size, shape, atLeast } of [
    { size: "1 KB", shape: LARGE_RECORDS, atLeast: 1.2 },
    { size: "100 B", shape: SMALL_RECORDS, atLeast: 1 },
  ]) {
    const load = rawFetch(`fetch from the page cache, ${size}`, { ...shape, ...OLDER });
    const measured = await testbed.measure({ ...load, others: [UPPER_BOUND] });
    const row = measured.row("MB/CPU-s", measured.mbPerCpuSecond);
    yield { ...row, goal: { atLeast } };
    yield { ...row, label: "  the same", peer: UPPER_BOUND, goal: { atLeast: 0.85 } };
  }
}
