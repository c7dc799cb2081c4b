import { unregisterBrokerCall } from "@naru/protocol/messages/unregister-broker";
import type { Cluster } from "../../cluster/cluster.ts";
import { callRouted } from "../calls/batched-call.ts";
import { throwErrorOf } from "../calls/item-results.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { quorumLeader } from "../calls/routing.ts";

/** Unregisters a permanently stopped broker. A broker that is still running registers again. */
export function unregisterBroker(
  cluster: Cluster,
  brokerId: number,
  options: AdminCallOptions,
): Promise<void> {
  const subject = `broker ${brokerId}`;
  const call = { failureText: `${subject} was not unregistered`, route: quorumLeader };
  return callRouted(cluster, call, options, async () => {
    throwErrorOf(subject, await cluster.requestAny(unregisterBrokerCall, { brokerId }));
  });
}
