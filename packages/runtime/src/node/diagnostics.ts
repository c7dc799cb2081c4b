import { channel, type Channel } from "node:diagnostics_channel";

/** A named channel that publishes events to tracers. Almost free without subscribers. */
export interface DiagnosticsChannel<Message> {
  readonly hasSubscribers: boolean;
  publish(message: Message): void;
  subscribe(heard: (message: Message) => void): void;
  unsubscribe(heard: (message: Message) => void): void;
}

/** Returns the process-wide `node:diagnostics_channel` channel with this name. */
export function diagnosticsChannel<Message>(name: string): DiagnosticsChannel<Message> {
  const found: Channel = channel(name);
  return found as DiagnosticsChannel<Message>;
}
