import type { Topic } from "@naru/client";
import type { ListenerOptions, ListenerTopics } from "../listener-options.ts";

/** The topics and `listen` options of a decorated method. */
export interface KafkaListenerOptions<T extends string | Topic = string | Topic> extends Omit<
  ListenerOptions,
  "retryableTopic" | "dltHandler"
> {
  readonly topics: ListenerTopics<T>;
}
