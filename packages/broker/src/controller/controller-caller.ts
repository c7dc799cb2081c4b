import type { ApiError } from "@naru/protocol";
import { fullAccess, type Access, type Caller } from "../security/access.ts";
import type { ClientQuotas } from "../security/client-quotas.ts";
import type { Guard } from "../security/guard.ts";
import type { RequestOrigin } from "./controller-channel.ts";

/** The first version of each API that supports THROTTLING_QUOTA_EXCEEDED (KIP-599). */
const quotaErrorSinceVersion: Readonly<Record<string, number>> = {
  CreateTopics: 6,
  DeleteTopics: 5,
  CreatePartitions: 3,
};

/** The sender of a controller request, with its permissions and controller mutation quota. */
export class ControllerCaller implements Caller {
  readonly access: Access;
  readonly apiName: string;
  readonly hasAuthorizer: boolean;
  /** The throttle time for the response, from the sender's mutation quota. */
  throttleTimeMs = 0;
  readonly #quotas: ClientQuotas;
  readonly #origin: RequestOrigin | undefined;

  /** A request without an origin comes from this node and has full access. */
  constructor(guard: Guard, apiName = "", origin?: RequestOrigin) {
    this.access = origin === undefined ? fullAccess : guard.accessOf(origin.principal, origin);
    this.apiName = apiName;
    this.hasAuthorizer = guard.hasAuthorizer;
    this.#quotas = guard.quotas;
    this.#origin = origin;
  }

  /**
   * Charges created or deleted partitions to the mutation quota. Returns an error if the quota is
   * already exceeded. Older request versions are only throttled, never rejected.
   */
  chargeMutations(partitionCount: number, nowMs: number): ApiError | undefined {
    const origin = this.#origin;
    if (origin === undefined) return undefined;
    if ((origin.apiVersion ?? 0) < (quotaErrorSinceVersion[this.apiName] ?? 0)) {
      this.throttleTimeMs = this.#quotas.recordMutations(origin, partitionCount, nowMs);
      return undefined;
    }
    this.throttleTimeMs = this.#quotas.recordMutations(origin, 0, nowMs);
    if (this.throttleTimeMs > 0) {
      const message = "The throttling quota has been exceeded.";
      return { error: "THROTTLING_QUOTA_EXCEEDED", message };
    }
    this.#quotas.recordMutations(origin, partitionCount, nowMs);
    return undefined;
  }
}
