/** The programs that the listener benchmark compares. */
export type ListenerKind =
  /** A Naru listener with an empty handler. */
  | "naru"
  /** An empty handler in KafkaJS's `eachMessage`. */
  | "kafkajs"
  /** Many listeners on topics that receive no records. */
  | "idle";

/** The measurements of one listener process. */
export interface ListenerFigures {
  readonly seconds: number;
  readonly cpuSeconds: number;
  readonly nowMb: number;
  readonly peakMb: number;
}
