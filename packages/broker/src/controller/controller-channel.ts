import type { ApiCall } from "@naru/connection";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";

/** The client whose request a broker forwards. */
export interface RequestOrigin {
  readonly principal: string;
  readonly clientHost: string;
  readonly clientId: string | null;
  /** The version in which the client sent this request; undefined when the broker made it up. */
  readonly apiVersion?: number;
}

/** A broker's access to the controller: Kafka's own requests, and the metadata that it commits. */
export interface ControllerChannel {
  /**
   * Sends one of `controllerCalls`. The response comes once its changes are committed and every
   * subscriber has got them. `origin` is left out for the broker's own requests.
   *
   * Rejects only when no controller can be reached or it has failed: an error code is a response.
   */
  request<RequestDraft, Response>(
    call: ApiCall<RequestDraft, Response>,
    draft: RequestDraft,
    origin?: RequestOrigin,
  ): Promise<Response>;

  /**
   * Subscribes to the committed metadata: at once the whole image, as a change from an empty one,
   * then every commit in order. Returns a function that ends the subscription.
   */
  subscribe(listener: (delta: MetadataDelta) => void): () => void;
  /** The newest committed image. */
  readonly image: MetadataImage;
}
