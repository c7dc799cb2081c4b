export type { Backoff } from "./backoff.ts";
export type { DeadLetterTopicOptions } from "./dead-letter-topic-options.ts";
export type { BatchOptions, ListenerBatch, TopicBatch } from "./listener-batch.ts";
export type { DeadLetterFilter } from "./dead-letters/select.ts";
export { DeadLetter } from "./dead-letters/dead-letter.ts";
export type { Origin } from "./dead-letters/dead-letter.ts";
export { DeadLettersError } from "./dead-letters/dead-letters-error.ts";
export { deadLetters } from "./dead-letters/dead-letters.ts";
export type { DeadLetters } from "./dead-letters/dead-letters.ts";
export { readDeadLetter, type DeadLetterResult } from "./dead-letters/read-dead-letter.ts";
export type { Redriven, RedriveOptions } from "./dead-letters/redrive.ts";
export type { SettleOptions } from "./dead-letters/settle.ts";
export type { DeadLetterSummary } from "./dead-letters/summary.ts";
export type { HandlerOf } from "./decorators/declared-listeners.ts";
export { DltHandler, KafkaListener, RetryableTopic } from "./decorators/decorators.ts";
export type { KafkaListenerOptions } from "./decorators/kafka-listener-options.ts";
export type { ListenerDecorator } from "./decorators/method-decorator.ts";
export type { Failure } from "./delivery/delivery.ts";
export type { ListenerEvents } from "./events.ts";
export { Hold, Reject, type HoldOptions } from "./hold-and-reject.ts";
export { KafkaListeners } from "./kafka-listeners.ts";
export type { Listener } from "./listener.ts";
export type {
  LimitedPartition,
  ListenerState,
  PartitionLag,
  StoppedPartition,
  StuckPartition,
} from "./listener-state.ts";
export type {
  BatchHandler,
  TopicBatchHandler,
  TopicBatchListenerOptions,
  Handler,
  HandlerFor,
  ListenerOptions,
  ListenerTopics,
  RetryOptions,
} from "./listener-options.ts";
export type { Attempt, ListenerRecord, MessageOf, RecordPosition } from "./listener-record.ts";
export type { OrderingKey } from "./ordering-key.ts";
export type { RateLimit } from "./rate-limiter.ts";
export { RecordStream, type OpenRecord } from "./node/record-stream.ts";
export type { RecordStreamOptions } from "./stream/stream-options.ts";
export type { DeadLetterRoute, RetryableTopicOptions } from "./retryable-topic-options.ts";
export { KafkaTemplate, type TransactionTemplate } from "./template/kafka-template.ts";
export type { KeyFor, TemplateRecord, ValueFor } from "./template/template-record.ts";
export type { ErrorClass } from "./retryable-topic-options.ts";
export type { RequestOptions } from "./template/requests.ts";
export type { KafkaTemplateOptions } from "./template/template-options.ts";
