/** A program that exercises the client on its own topics. */
export interface ClientScenario {
  readonly name: string;
  /** Minimum Apache Kafka version. Omitted if 3.9 supports the scenario. */
  readonly since?: "4.0" | "4.1";
  readonly run: (bootstrapServers: string) => Promise<void>;
}
