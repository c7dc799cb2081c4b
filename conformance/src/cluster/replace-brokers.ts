import {
  eventually,
  untilInSync,
  type NodeKind,
  type MixedNodes,
} from "@naru/harness/brokers/mixed-nodes";
import type { JavaLoad } from "./java-load.ts";

/**
 * Restarts each broker in turn as the given implementation, on the same data directory. Returns the
 * longest gap between acknowledgements on any partition, in milliseconds.
 */
export async function replaceBrokers(
  nodes: MixedNodes,
  load: JavaLoad,
  { ids, kind }: { readonly ids: readonly number[]; readonly kind: NodeKind },
): Promise<number> {
  await load.waitForProgress();
  load.takeLongestGapMs();
  for (const id of ids) {
    await nodes.end(id, "SIGTERM");
    await nodes.start(id, kind);
    await untilInSync(nodes.admin);
    await eventually("preferred leaders", () => nodes.admin.electLeaders("preferred"));
    await load.waitForProgress();
  }
  return load.takeLongestGapMs();
}
