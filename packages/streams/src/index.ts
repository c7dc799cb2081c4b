export { windowedSerdes } from "./bytes/windowed-serdes.ts";
export type { Window, Windowed } from "./bytes/windowed-serdes.ts";
export type * from "./dsl/kstream.ts";
export type * from "./dsl/options.ts";
export { stores } from "./dsl/stores.ts";
export type { ProcessorStoreOptions } from "./dsl/stores.ts";
export { StreamsBuilder } from "./dsl/streams-builder.ts";
export type { BuildOptions } from "./dsl/streams-builder.ts";
export { KafkaStreams } from "./instance/kafka-streams.ts";
export type { CloseOptions } from "./instance/instance.ts";
export type { StateListener, StateRestoreListener, StreamsState } from "./instance/listeners.ts";
export type { StreamsMetadata } from "./instance/streams-metadata.ts";
export type { ReadOnlyKeyValueStore, ReadOnlyWindowStore } from "./instance/store-queries.ts";
export { StreamsConfig } from "./options/streams-options.ts";
export type {
  ErrorHandlerContext,
  ExceptionHandler,
  StreamsOptions,
} from "./options/streams-options.ts";
export type { Cancellable, PunctuationType } from "./processors/node-context.ts";
export type {
  ForwardedRecord,
  Processor,
  ProcessorContext,
  ProcessorRecord,
  ProcessorSupplier,
  StoreBuilder,
} from "./processors/user-processor.ts";
export type {
  KeyValueStore,
  SessionStore,
  ValueAndTimestamp,
  WindowStore,
} from "./state/state-stores.ts";
export type { StorageEngine } from "./state/storage.ts";
export { StreamsError } from "./streams-error.ts";
export type { StreamsErrorCode } from "./streams-error.ts";
export type { StreamsMetrics } from "./task/task-host.ts";
export type { RepartitionExplanation, Topology } from "./topology/topology.ts";
