import { unregisterBrokerCall } from "@naru/protocol/messages/unregister-broker";
import type { Cluster } from "../../cluster/cluster.ts";
import { callAt } from "../calls/batched-call.ts";
import { throwErrorOf } from "../calls/item-results.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { quorumLeader } from "../calls/routing.ts";

/** Unregisters a permanently stopped broker. A broker that is still running registers again. */
export function unregisterBroker(
  cluster: Cluster,
  brokerId: number,
  options: AdminCallOptions,
): Promise<void> {
  const what = `broker ${brokerId}`;
  const call = { failed: `${what} was not unregistered`, place: quorumLeader };
  return callAt(cluster, call, options, async () => {
    throwErrorOf(what, await cluster.requestAny(unregisterBrokerCall, { brokerId }));
  });
}
