import type { BrokerAddress, BrokerConnection } from "@naru/connection";
import type { Clock, Timer } from "@naru/runtime";

/**
 * Delay before trying the next address. A dead host drops connection attempts, which would
 * otherwise cost the whole connection timeout.
 */
const NEXT_ATTEMPT_DELAY_MS = 500;

interface RaceOptions {
  readonly clock: Pick<Clock, "schedule">;
  connect(address: BrokerAddress): BrokerConnection | Promise<BrokerConnection>;
  /** Called when an attempt is still pending as the next one starts. */
  onSlow(address: BrokerAddress): void;
}

/** The first attempt to succeed or fail. The others continue, and a later race can reuse them. */
export type RaceResult = { readonly address: BrokerAddress } & (
  | { readonly connection: BrokerConnection }
  | { readonly error: unknown }
);

/**
 * Connects to the first of `addresses`, which must not be empty. While all attempts are pending,
 * the next address is tried after each delay, as in Happy Eyeballs (RFC 8305).
 */
export function raceConnections(
  addresses: readonly BrokerAddress[],
  options: RaceOptions,
): Promise<RaceResult> {
  return new Promise((resolve) => {
    let timer: Timer | undefined;
    const settle = (result: RaceResult): void => {
      timer?.cancel();
      resolve(result);
    };

    const startAttempt = (index: number): void => {
      const address = addresses[index]!;
      const attempt = options.connect(address);
      if (!(attempt instanceof Promise)) return settle({ address, connection: attempt });
      attempt.then(
        (connection) => settle({ address, connection }),
        (error: unknown) => settle({ address, error }),
      );

      if (index + 1 === addresses.length) return;
      timer = options.clock.schedule(NEXT_ATTEMPT_DELAY_MS, () => {
        options.onSlow(address);
        startAttempt(index + 1);
      });
    };

    startAttempt(0);
  });
}
