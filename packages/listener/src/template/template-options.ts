import type { Kafka } from "@naru/client";
import { valueTypes, springOptions, type SpringKeys } from "../settings/spring-keys.ts";

/** Template options. Omitted ones default to `spring.kafka.template` if `fromSpring` read it. */
export interface KafkaTemplateOptions {
  /** The topic for `sendDefault`. */
  readonly defaultTopic?: string | undefined;
  /**
   * Prefix of the transactional ids of `inTransaction`, for use with prefixed ACLs. Default:
   * `kafka-template`.
   */
  readonly transactionIdPrefix?: string | undefined;
  /**
   * Writes values for a topic name as `JSON.stringify` does, even if that loses information: `NaN`
   * becomes `null`, and a `Map` becomes `{}`. Default: false.
   */
  readonly lossyJson?: boolean | undefined;
}

const templateKeys: SpringKeys<KafkaTemplateOptions> = {
  "template.default-topic": ["defaultTopic", valueTypes.text],
  "template.transaction-id-prefix": ["transactionIdPrefix", valueTypes.text],
  "template.observation-enabled":
    "Use a tracer to observe each send. See docs/guides/tracing-and-metrics.md.",
};

const producerKeys: SpringKeys<KafkaTemplateOptions> = {
  "producer.transaction-id-prefix": ["transactionIdPrefix", valueTypes.text],
};

/** Applies the Spring defaults. Throws a ConfigError if a Spring property is invalid. */
export function templateOptions(
  kafka: Kafka,
  userOptions: KafkaTemplateOptions,
): KafkaTemplateOptions {
  const producerOptions = springOptions(kafka, producerKeys, Object.keys(producerKeys));
  const common = { ...producerOptions, ...springOptions(kafka, templateKeys, ["template."]) };
  return {
    defaultTopic: userOptions.defaultTopic ?? common.defaultTopic,
    transactionIdPrefix: userOptions.transactionIdPrefix ?? common.transactionIdPrefix,
    lossyJson: userOptions.lossyJson,
  };
}
