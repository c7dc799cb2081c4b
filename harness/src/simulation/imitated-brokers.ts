import type { HookedBrokerOptions, InterceptedRequest } from "@naru/broker/tools";
import { apiByKey } from "@naru/protocol";
import type { ApiVersionsResponse } from "@naru/protocol/messages/api-versions";
import type { CreateTopicsRequest } from "@naru/protocol/messages/create-topics";

/** Returns the response to a request in place of the broker's handler. */
export type Imitation = (request: InterceptedRequest) => unknown;

/** Returns the options that make a broker pass all requests to an imitation. */
export function imitationOptions(intercept: Imitation): Pick<HookedBrokerOptions, "testHooks"> {
  return { testHooks: { starting() {}, intercept } };
}

/** Imitates an older broker, with these highest API versions and no features. -1 removes an API. */
export function withMaxVersions(versions: Readonly<Record<string, number>>): Imitation {
  return (request) => {
    if (request.api !== "ApiVersions") return request.handle();

    return request.handle(request.body, ({ errorCode, apiKeys }: ApiVersionsResponse) => ({
      errorCode,
      apiKeys: apiKeys
        .map((api) => ({
          ...api,
          maxVersion: versions[apiByKey(api.apiKey)!.name] ?? api.maxVersion,
        }))
        .filter(({ maxVersion }) => maxVersion >= 0),
    }));
  };
}

/** From https://docs.aws.amazon.com/msk/latest/developerguide/serverless-config.html. */
const SERVERLESS_KEYS = new Set([
  "cleanup.policy",
  "compression.type",
  "max.message.bytes",
  "message.timestamp.difference.max.ms",
  "message.timestamp.type",
  "retention.bytes",
  "retention.ms",
]);
export const SERVERLESS_MESSAGE_BYTES_MAX = 8_388_608;

/** Imitates the topic rules of MSK Serverless. Amazon's list does not name the error code. */
export function mskServerless(error: "INVALID_CONFIG" | "POLICY_VIOLATION"): Imitation {
  return (request) => {
    if (request.api !== "CreateTopics") return request.handle();

    const isAllowed = (request.body as CreateTopicsRequest).topics
      .flatMap(({ configs }) => configs)
      .every(({ name, value }) =>
        name === "max.message.bytes"
          ? Number(value) <= SERVERLESS_MESSAGE_BYTES_MAX
          : SERVERLESS_KEYS.has(name),
      );
    return isAllowed ? request.handle() : request.fail(error);
  };
}
