import type { SaslOptions } from "@naru/connection";
import type { Logger, TlsOptions } from "@naru/runtime";

/** Options for reading a configuration file. */
export interface FileOptions {
  /**
   * Path of the file, for error messages. `fromSpring` also uses it to find profile-specific files
   * and relative imports.
   */
  readonly path?: string | undefined;
  /** Replaces the file's `sasl.*`, for example a custom Java callback handler. */
  readonly sasl?: SaslOptions | undefined;
  /** Replaces the file's `ssl.*`, for example a PKCS#11 store. */
  readonly ssl?: boolean | TlsOptions | undefined;
  /**
   * Reads the settings of one client only. A file whose clients use different clusters needs one
   * `Kafka` object for each.
   */
  readonly side?: "producer" | "consumer" | undefined;
  /** Receives warnings about settings without effect, and is passed on to `Kafka`. */
  readonly logger?: Logger | undefined;
}

/** The same options, where `side` can also select the connection of Kafka Streams. */
export type WithStreamsSide<Options extends FileOptions> = Omit<Options, "side"> & {
  readonly side?: FileOptions["side"] | "streams";
};
