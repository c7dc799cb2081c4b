export { Kafka, serdes, topic } from "@naru/client";
export {
  DltHandler,
  Hold,
  KafkaListeners,
  KafkaTemplate,
  readDeadLetter,
  Reject,
  RetryableTopic,
} from "@naru/listener";
export type {
  BatchOptions,
  DeadLetterTopicOptions,
  KafkaListenerOptions,
  ListenerBatch,
  ListenerRecord,
  ListenerState,
  OrderingKey,
  RateLimit,
  RetryableTopicOptions,
  TopicBatch,
  TransactionTemplate,
} from "@naru/listener";
export { KafkaModule } from "./kafka-module.ts";
export type { KafkaModuleExtras, KafkaModuleOptions } from "./kafka-module.ts";
export {
  KafkaListener,
  TypedKafkaListener,
  type NestListenerOptions,
} from "./listener-decorator.ts";
