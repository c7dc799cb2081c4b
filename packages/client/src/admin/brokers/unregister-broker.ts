import { apiCall } from "@naru/connection";
import { apis } from "@naru/protocol";
import {
  decodeUnregisterBrokerResponse,
  encodeUnregisterBrokerRequest,
} from "@naru/protocol/messages/unregister-broker";
import type { Cluster } from "../../cluster/cluster.ts";
import { throwErrorOf } from "../calls/item-results.ts";
import { withOptions, type AdminCallOptions } from "../calls/call-options.ts";

const unregisterBrokerCall = apiCall(
  apis.UnregisterBroker,
  encodeUnregisterBrokerRequest,
  decodeUnregisterBrokerResponse,
);

/** Unregisters a permanently stopped broker. A broker that is still running registers again. */
export function unregisterBroker(
  cluster: Cluster,
  brokerId: number,
  options: AdminCallOptions,
): Promise<void> {
  const what = `broker ${brokerId}`;
  return withOptions(cluster, `admin: ${what} was not unregistered`, options, async () => {
    throwErrorOf(what, await cluster.requestAny(unregisterBrokerCall, { brokerId }));
  });
}
