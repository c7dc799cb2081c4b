import { rawCommits } from "../loads.ts";
import type { Row } from "../row.ts";
import type { Testbed } from "../testbed.ts";

/** Naru's commit rate triples during the first five seconds of this load. */
const WARM_UP_TRIALS = 20;

/**
 * Measures offset commits. They run before the heavy loads, because a broker whose write has
 * stalled uses the thread pool for a minute, which slows its commits.
 */
export async function* commitRows(testbed: Testbed): AsyncGenerator<Row> {
  const load = rawCommits("offset commits, raw, 20 groups", 20);
  const commits = await testbed.measure({ ...load, warmUpScale: WARM_UP_TRIALS });

  yield { ...commits.row("commits/s", commits.perSecond), goal: { atLeast: 1 } };
  yield { ...commits.row("commits/CPU-s", commits.perCpuSecond), goal: { atLeast: 1.5 } };
}
