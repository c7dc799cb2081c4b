import { describeClientQuotas, type ClientQuota } from "@naru/client/tools";
import type { Poll } from "./poll.ts";

/** Fetches the quotas that can throttle a consumer. Returns none if the request fails. */
export async function readConsumerQuotas(poll: Poll): Promise<ClientQuota[]> {
  const all = await poll
    .withTimeout(describeClientQuotas(poll.cluster, { components: [] }))
    .catch(() => []);
  return all.filter(
    ({ quotas }) => "consumer_byte_rate" in quotas || "request_percentage" in quotas,
  );
}
