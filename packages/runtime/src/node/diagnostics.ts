import { channel, type Channel } from "node:diagnostics_channel";

/** A named channel that publishes events to tracers. Almost free without subscribers. */
export interface DiagnosticsChannel<Message> {
  readonly hasSubscribers: boolean;
  /** Calls each subscriber synchronously with the message. */
  publish(message: Message): void;
  /** Adds a subscriber. */
  subscribe(listener: (message: Message) => void): void;
  /** Removes a subscriber. */
  unsubscribe(listener: (message: Message) => void): void;
}

/** Returns the process-wide `node:diagnostics_channel` channel with this name. */
export function diagnosticsChannel<Message>(name: string): DiagnosticsChannel<Message> {
  const found: Channel = channel(name);
  return found as DiagnosticsChannel<Message>;
}
