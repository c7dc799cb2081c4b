import { unregisterControllerCall } from "@naru/protocol/messages/unregister-controller";
import type { Cluster } from "../../cluster/cluster.ts";
import { callRouted } from "../calls/batched-call.ts";
import { throwErrorOf } from "../calls/item-results.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { quorumLeader } from "../calls/routing.ts";

/** Removes the registration of a controller that has left the quorum. */
export function unregisterController(
  cluster: Cluster,
  controllerId: number,
  options: AdminCallOptions,
): Promise<void> {
  const subject = `controller ${controllerId}`;
  const call = { failureText: `${subject} was not unregistered`, route: quorumLeader };
  return callRouted(cluster, call, options, async () => {
    throwErrorOf(subject, await cluster.requestAny(unregisterControllerCall, { controllerId }));
  });
}
