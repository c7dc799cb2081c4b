import { codeOf } from "@naru/protocol";
import { describeConfigsCall } from "@naru/protocol/messages/describe-configs";
import { metadataCall } from "@naru/protocol/messages/metadata";
import { withFallback } from "../admin/calls/version-fallback.ts";
import { resourceTypes } from "../admin/configs/config-resources.ts";
import { authorizedOperationsOf } from "../admin/security/acl-operations.ts";
import type { Cluster } from "../cluster/cluster.ts";

/** The settings by which a leader validates a topic's batches. */
export interface TopicLimits {
  readonly batchBytes: number;
  readonly requiresKeys: boolean;
  /** How far a timestamp may be before or after the broker's time. */
  readonly beforeMs: number;
  readonly afterMs: number;
}

const KEYS = {
  bytes: "max.message.bytes",
  policy: "cleanup.policy",
  before: "message.timestamp.before.max.ms",
  after: "message.timestamp.after.max.ms",
  difference: "message.timestamp.difference.max.ms",
};

/** Reads one topic's limits. The permission is checked once, because audit logs record checks. */
export class TopicLimitsReader {
  readonly #cluster: Cluster;
  readonly #topic: string;
  /** Undefined until a check has succeeded. */
  #mayRead: boolean | undefined;
  /** Without the check, a denied request is the only sign of a missing permission. */
  #canCheck = true;

  constructor(cluster: Cluster, topic: string) {
    this.#cluster = cluster;
    this.#topic = topic;
  }

  /** Returns undefined if the client may not read the configuration, or the topic has an error. */
  async read(): Promise<TopicLimits | undefined> {
    this.#mayRead ??= await withFallback(this.#checkPermission(), () => {
      this.#canCheck = false;
      return true;
    });
    if (this.#mayRead !== true) return undefined;

    const resource = { resourceType: resourceTypes.topic, resourceName: this.#topic };
    const { results } = await this.#cluster.requestAny(describeConfigsCall, {
      resources: [{ ...resource, configurationKeys: Object.values(KEYS) }],
    });
    const isDenied = results[0]?.errorCode === codeOf("TOPIC_AUTHORIZATION_FAILED");
    if (isDenied) this.#mayRead = this.#canCheck ? undefined : false;

    return limitsOf(new Map(results[0]?.configs.map(({ name, value }) => [name, value])));
  }

  /** Apache Kafka logs a denied DescribeConfigs request, but not this check. It needs Kafka 2.3. */
  async #checkPermission(): Promise<boolean | undefined> {
    const { topics } = await this.#cluster.requestAny(metadataCall, {
      topics: [{ name: this.#topic }],
      allowAutoTopicCreation: false,
      includeTopicAuthorizedOperations: true,
    });
    if (topics[0]?.errorCode !== codeOf("NONE")) return undefined;

    const operations = authorizedOperationsOf(topics[0].topicAuthorizedOperations) ?? [];
    return operations.includes("describeConfigs");
  }
}

function limitsOf(values: ReadonlyMap<string, string | null>): TopicLimits | undefined {
  if (!values.get(KEYS.bytes)) return undefined;

  const limitOf = (key: string): number => Number(values.get(key) ?? Infinity);
  return {
    batchBytes: limitOf(KEYS.bytes),
    requiresKeys: values.get(KEYS.policy) !== "delete",
    beforeMs: Math.min(limitOf(KEYS.before), limitOf(KEYS.difference)),
    afterMs: Math.min(limitOf(KEYS.after), limitOf(KEYS.difference)),
  };
}
