import type { ApiCall } from "@naru/connection";
import { auditedChanges } from "../../controller/audited-changes.ts";
import { controllerApiOf } from "../../controller/controller-apis.ts";
import type { ControllerChannel, RequestOrigin } from "../../controller/controller-channel.ts";
import type { AuditedChange } from "../../security/guard.ts";
import type { AuditLog } from "../security/audit-log.ts";
import type { FollowedMetadata } from "./followed-metadata.ts";

/**
 * Writes forwarded requests to the audit log, which Apache Kafka's controllers lack. Metadata
 * records do not identify their request, so an entry lists all changes committed while it was in
 * flight.
 */
export function auditedController(
  controller: ControllerChannel,
  metadata: FollowedMetadata,
  audit: AuditLog,
): ControllerChannel {
  return {
    async request<RequestDraft, Response>(
      call: ApiCall<RequestDraft, Response>,
      draft: RequestDraft,
      origin?: RequestOrigin,
    ) {
      if (origin === undefined || !controllerApiOf(call).awaitsMetadata)
        return controller.request(call, draft, origin);

      const batches: Iterable<AuditedChange>[] = [];
      const stop = metadata.watchRecords((records, images) => {
        batches.push(auditedChanges(records, images));
      });

      let response: Response | undefined;
      try {
        response = await controller.request(call, draft, origin);
        return response;
      } finally {
        stop();
        const changes = batches.flatMap((batch) => Array.from(batch));
        const { principal, clientHost } = origin;
        audit.recordForwarded(
          { principal, clientHost, apiName: call.api.name },
          { response, changes },
        );
      }
    },
    catchUp: () => controller.catchUp(),
    subscribe: (listener) => controller.subscribe(listener),
    get image() {
      return controller.image;
    },
  };
}
