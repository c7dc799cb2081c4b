/** The definition of a protocol error. */
export interface ErrorDefinition {
  /** The numeric code on the wire. */
  readonly code: number;
  /** Whether the same request may succeed later, as classified by Kafka's clients. */
  readonly retriable: boolean;
  readonly description: string;
}
