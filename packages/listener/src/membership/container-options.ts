import type { ConsumerOptions } from "@naru/client";
import type { BatchOptions } from "../listener-batch.ts";
import type { ListenerContext } from "../listener-context.ts";
import type { OrderingKey, Ordering } from "../ordering-key.ts";
import type { Completions } from "../delivery/completions.ts";
import type { RateLimiter } from "../rate-limiter.ts";
import type { Processors } from "../scheduling/work-queue.ts";
import type { TimedPause } from "../timed-pause.ts";
import type { OffsetTransactions } from "./offset-commits.ts";

/** Options of a container: its subscription, its concurrency and its processing function. */
export interface ContainerOptions extends ListenerContext, Processors {
  /** The listener's name in log and error messages. */
  readonly name: string;
  readonly consumer: ConsumerOptions;
  readonly concurrency: number;
  readonly ordering: Ordering;
  readonly orderingKey?: OrderingKey | undefined;
  /** The number of advancing keys that each partition may isolate. */
  readonly isolatedKeysMax?: number | undefined;
  /** Whether the handler receives batches. */
  readonly isBatch: boolean;
  /** The `batch` option if it is an object. */
  readonly topicBatches?: BatchOptions | undefined;
  /** Whether the application may need more records before it completes any, as with a stream. */
  readonly hasOpenRecords?: boolean | undefined;
  readonly commitIntervalMs: number;
  /** Total for all partitions, divided among them. */
  readonly maxBufferedBytes: number;
  /** The fraction of the listener's `maxBufferedBytes` that the container has. */
  readonly memoryShare: number;
  /** Set for the source topics of a listener. */
  readonly completions?: Completions | undefined;
  /** Shared by all containers of a listener. */
  readonly timedPause?: TimedPause | undefined;
  /** Shared by the containers that call the listener's handler. */
  readonly rateLimiter?: RateLimiter | undefined;
  /** How long after its timestamp each record is due. */
  readonly delayMs?: number | undefined;
  /** Called when closed workers begin to wait for their deliveries in progress. */
  readonly onDraining?: (() => void) | undefined;
  /** Called when an error that a retry cannot fix closes the consumer. */
  readonly onFailure?: ((error: Error) => void) | undefined;
  /** Set if `process` uses transactions. */
  readonly transactions?: OffsetTransactions | undefined;
}
