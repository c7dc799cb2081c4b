import type { ApiBroker } from "../api-broker.ts";
import type { AnyApi } from "../api.ts";
import { shareStateApis } from "./share-state-apis.ts";

/** Returns the share group APIs of the group coordinator and the share coordinator. */
export function shareCoordinationApis(broker: ApiBroker): AnyApi[] {
  return shareStateApis(broker);
}
