import type { ApiCall } from "@naru/connection";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { ClientAddress } from "../security/added-loopback.ts";

/** The client whose request a broker forwards. */
export interface RequestOrigin extends ClientAddress {
  readonly principal: string;
  readonly clientId: string | null;
  /** The API version that the client used. Undefined if the broker generated the request. */
  readonly apiVersion?: number;
}

/**
 * A broker's interface to the controller, for sending requests and receiving committed metadata.
 */
export interface ControllerChannel {
  /**
   * Sends one of `controllerCalls`. Resolves once the changes are committed and delivered to all
   * subscribers. Omit `origin` for the broker's own requests.
   *
   * Rejects only if the controller is unreachable or has failed. Protocol errors are returned in
   * the response.
   */
  request<RequestDraft, Response>(
    call: ApiCall<RequestDraft, Response>,
    draft: RequestDraft,
    origin?: RequestOrigin,
  ): Promise<Response>;

  /**
   * Resolves once `image` has every change that was committed before the call, including those
   * made through other brokers. It also resolves if the controller cannot be reached in time.
   */
  catchUp(): Promise<void>;

  /**
   * Subscribes to committed metadata. The listener immediately receives the whole image, as a delta
   * from the empty image, and then every commit in order. Returns a function that unsubscribes.
   */
  subscribe(listener: (delta: MetadataDelta) => void): () => void;
  /** The latest committed image. */
  readonly image: MetadataImage;
}
