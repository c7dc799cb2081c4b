import type { ApiBroker } from "../api-broker.ts";
import type { AnyApi } from "../api.ts";
import { alterShareGroupOffsetsApi } from "./alter-share-group-offsets.ts";
import { deleteShareGroupOffsetsApi } from "./delete-share-group-offsets.ts";
import { describeShareGroupOffsetsApi } from "./describe-share-group-offsets.ts";
import { shareGroupDescribeApi } from "./share-group-describe.ts";
import { shareGroupHeartbeatApi } from "./share-group-heartbeat.ts";
import { ShareFeature } from "./share-feature.ts";
import { shareStateApis } from "./share-state-apis.ts";

/** Returns the share group APIs of the group coordinator and the share coordinator. */
export function shareCoordinationApis(broker: ApiBroker): AnyApi[] {
  const feature = new ShareFeature(broker);
  return [
    shareGroupHeartbeatApi(broker, feature),
    shareGroupDescribeApi(broker, feature),
    describeShareGroupOffsetsApi(broker, feature),
    alterShareGroupOffsetsApi(broker, feature),
    deleteShareGroupOffsetsApi(broker, feature),
    ...shareStateApis(broker),
  ];
}
