import type { Clock } from "./clock.ts";
import type { Crypto } from "./crypto.ts";
import type { Disk } from "./disk.ts";
import type { Network } from "./network.ts";
import type { Random } from "./random.ts";
import type { Workers } from "./workers.ts";

/** Naru's only access to clocks, files, sockets, threads and randomness. */
export interface Runtime {
  readonly clock: Clock;
  readonly crypto: Crypto;
  readonly disk: Disk;
  readonly network: Network;
  readonly random: Random;
  readonly workers: Workers;
}
