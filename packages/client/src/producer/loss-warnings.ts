import type { BrokerConnection } from "@naru/connection";
import { messageOf, type Clock, type Logger } from "@naru/runtime";

const WARNING_INTERVAL_MS = 60_000;

/** Logs the failures of acks=0 requests, which no send reports. */
export class LossWarnings {
  readonly #logger: Logger;
  readonly #clock: Clock;
  #warnedMs = Number.NEGATIVE_INFINITY;

  constructor(logger: Logger, clock: Clock) {
    this.#logger = logger;
    this.#clock = clock;
  }

  /** Warns if the connection is lost within `timeoutMs`. Later, it may just have been idle. */
  watch(connection: BrokerConnection, timeoutMs: number): void {
    const untilMs = this.#clock.monotonicMs() + timeoutMs;
    connection.onLost = (): void => {
      if (this.#clock.monotonicMs() > untilMs) return;

      const { host, port } = connection.address;
      this.warn(
        `The connection to ${host}:${port} was lost. A broker disconnects when it rejects such ` +
          "a request, for example if a batch exceeds the topic's max.message.bytes.",
      );
    };
  }

  warn(cause: unknown): void {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - this.#warnedMs < WARNING_INTERVAL_MS) return;

    this.#warnedMs = nowMs;
    this.#logger.warn(
      `producer: records sent with acks=0 may be lost. ${messageOf(cause)} ` +
        "Set acks to 1 or -1 to get errors and retries.",
    );
  }
}
