/** A program that uses the client, on topics of its own. */
export interface ClientScenario {
  readonly name: string;
  /** The first Apache Kafka that has what it asks for; left out when 3.9 has it. */
  readonly since?: "4.0" | "4.1";
  readonly run: (bootstrapServers: string) => Promise<void>;
}
