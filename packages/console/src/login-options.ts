import type { KafkaOptions } from "@naru/client";

/** How the console authenticates its users. */
export interface LoginOptions {
  readonly token?: string | undefined;
  /**
   * Enables logging in as a Kafka user: returns the client options for a name and password. Each
   * user can then see and do only what Kafka authorizes, including lag and history.
   */
  readonly logIn?: ((user: string, password: string) => KafkaOptions) | undefined;
}
