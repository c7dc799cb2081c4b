import type { Kafka } from "@naru/client";
import type { Emitter, ListenerEvents } from "./events.ts";
import type { ListenerLogger } from "./listener-logger.ts";

/** The client, logger and events that all parts of one listener share. */
export interface ListenerContext {
  readonly kafka: Kafka;
  /** Appends the listener's id. Use it for each message that does not name the listener. */
  readonly logger: ListenerLogger;
  readonly events: Emitter<ListenerEvents>;
}
