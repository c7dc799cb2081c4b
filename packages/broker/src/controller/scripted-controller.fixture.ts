import type { ApiCall } from "@naru/connection";

import { emptyImage } from "../metadata/metadata-image.ts";
import type { ControllerChannel } from "./controller-channel.ts";

/** Response functions for a scripted controller, by API name. */
export type ScriptedResponses = Readonly<Record<string, (request: never) => unknown>>;

/** Creates a controller that returns scripted responses and throws for any other request. */
export function scriptedController(responses: ScriptedResponses): ControllerChannel {
  return {
    request: async <RequestDraft, Response>(
      { api }: ApiCall<RequestDraft, Response>,
      draft: RequestDraft,
    ): Promise<Response> => {
      const response = responses[api.name];
      if (response === undefined) throw new Error(`The test's controller has no ${api.name}.`);
      return (await response(draft as never)) as Response;
    },
    catchUp: async () => {},
    subscribe: () => () => undefined,
    image: emptyImage,
  };
}
