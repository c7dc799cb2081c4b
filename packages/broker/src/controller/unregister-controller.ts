import { codeOf, type ApiError } from "@naru/protocol";
import type {
  UnregisterControllerRequestDraft,
  UnregisterControllerResponse,
} from "@naru/protocol/messages/unregister-controller";
import { METADATA_VERSION_UNREGISTER_CONTROLLER } from "../metadata/feature-levels.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";

/**
 * Removes the registration of a former Apache Kafka controller. Kafka rejects feature levels that
 * any registered controller does not support.
 */
export function unregisterController(
  view: ControllerView,
  { controllerId }: UnregisterControllerRequestDraft,
): ControllerStep<UnregisterControllerResponse> {
  const failure = errorOf(view, controllerId);
  const { error, message } = failure ?? { error: "NONE", message: null };
  return {
    records: failure ? [] : [draftRecord("UnregisterControllerRecord", 0, { controllerId })],
    response: { throttleTimeMs: 0, errorCode: codeOf(error), errorMessage: message },
  };
}

function errorOf({ image, config }: ControllerView, id: number): ApiError | undefined {
  if (id === config.nodeId) {
    const message = "Controller cannot unregister itself while it is active.";
    return { error: "INVALID_REQUEST", message };
  }
  if (image.features.metadataVersion < METADATA_VERSION_UNREGISTER_CONTROLLER) {
    const message = "The current MetadataVersion is too old to support controller unregistration.";
    return { error: "UNSUPPORTED_VERSION", message };
  }
  if (image.preserved.controllers.has(id)) return undefined;
  const message = `Controller ID ${id} is not currently registered.`;
  return { error: "CONTROLLER_ID_NOT_REGISTERED", message };
}
