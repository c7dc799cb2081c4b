import {
  eventually,
  untilInSync,
  type Kind,
  type MixedNodes,
} from "@naru/harness/brokers/mixed-nodes";
import type { JavaLoad } from "./java-load.ts";

/**
 * Stops one broker after the other, and starts this kind on its folder. Returns the longest gap
 * between two acknowledgements of a partition meanwhile, in ms.
 */
export async function replaceBrokers(
  nodes: MixedNodes,
  load: JavaLoad,
  { ids, kind }: { readonly ids: readonly number[]; readonly kind: Kind },
): Promise<number> {
  await load.goesOn();
  load.takeLongestGapMs();
  for (const id of ids) {
    await nodes.end(id, "SIGTERM");
    await nodes.start(id, kind);
    await untilInSync(nodes.admin);
    await eventually("preferred leaders", () => nodes.admin.electLeaders("preferred"));
    await load.goesOn();
  }
  return load.takeLongestGapMs();
}
