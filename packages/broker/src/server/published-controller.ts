import { controllerApiOf } from "../controller/controller-apis.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";
import type { MetadataPublisher } from "./metadata-publisher.ts";

const creationApis: ReadonlySet<string> = new Set(["CreateTopics", "CreatePartitions"]);

/**
 * Wraps the controller channel for forwarded requests, so that a response waits until this broker
 * has applied the change. A creation also waits for its logs, so a client can produce immediately.
 */
export function withMetadataWait(
  controller: ControllerChannel,
  publisher: MetadataPublisher,
): ControllerChannel {
  return {
    request: async (call, draft, origin) => {
      const response = await controller.request(call, draft, origin);
      const { offset } = controller.image;
      if (creationApis.has(call.api.name)) await publisher.whenPublishedOrHanging(offset);
      else if (controllerApiOf(call).awaitsMetadata) await publisher.whenInImage(offset);
      return response;
    },
    catchUp: async () => {
      await controller.catchUp();
      await publisher.whenInImage(controller.image.offset);
    },
    subscribe: (listener) => controller.subscribe(listener),
    get image() {
      return controller.image;
    },
  };
}
