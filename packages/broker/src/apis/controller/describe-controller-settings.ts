// DescribeConfigs on a controller's listener, api key 32, versions 1-4.
import { describeControllerSettings } from "../../config/describe-configs.ts";
import { configResourceTypes } from "../../metadata/configs-image.ts";
import { onCluster } from "../../security/required-acls.ts";
import type { AnyApi } from "../api.ts";
import { describeConfigsUsing } from "../describe-configs.ts";
import type { ApiController } from "./api-controller.ts";

/** Describes the settings that brokers store for a restore. They include `super.users`. */
export function describeControllerSettingsApi(
  controller: Pick<ApiController, "nodeId" | "configLayers">,
): AnyApi {
  return {
    ...describeConfigsUsing(({ resourceType, resourceName }) =>
      resourceType === configResourceTypes.BROKER && resourceName === String(controller.nodeId)
        ? describeControllerSettings(controller.configLayers())
        : {
            error: "INVALID_REQUEST",
            message:
              "A Naru controller describes only its own settings. Send this request to a broker.",
          },
    ),
    limitations: ["Only the controller's own settings that a restore carries over."],
    requiredAcls: [onCluster("CLUSTER_ACTION")],
  };
}
