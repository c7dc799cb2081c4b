import type { BrokerAddress, BrokerConnection } from "@naru/connection";
import type { Clock, Timer } from "@naru/runtime";

/** A host without power drops connection attempts, which otherwise costs the whole timeout. */
const NEXT_ATTEMPT_DELAY_MS = 500;

interface RaceOptions {
  readonly clock: Pick<Clock, "schedule">;
  connect(address: BrokerAddress): BrokerConnection | Promise<BrokerConnection>;
  /** Called when an attempt is still pending as the next one starts. */
  onSlow(address: BrokerAddress): void;
}

/** The first attempt that ended. The others continue, and can be joined by another race. */
export type RaceResult = { readonly address: BrokerAddress } & (
  | { readonly connection: BrokerConnection }
  | { readonly error: unknown }
);

/**
 * Connects to the first of at least one address. While no attempt has ended, another one starts
 * after each delay, as in Happy Eyeballs (RFC 8305).
 */
export function raceConnections(
  addresses: readonly BrokerAddress[],
  options: RaceOptions,
): Promise<RaceResult> {
  return new Promise((resolve) => {
    let timer: Timer | undefined;
    const end = (result: RaceResult): void => {
      timer?.cancel();
      resolve(result);
    };
    const start = (index: number): void => {
      const address = addresses[index]!;
      const attempt = options.connect(address);
      if (!(attempt instanceof Promise)) return end({ address, connection: attempt });
      attempt.then(
        (connection) => end({ address, connection }),
        (error: unknown) => end({ address, error }),
      );
      if (index + 1 === addresses.length) return;
      timer = options.clock.schedule(NEXT_ATTEMPT_DELAY_MS, () => {
        options.onSlow(address);
        start(index + 1);
      });
    };
    start(0);
  });
}
