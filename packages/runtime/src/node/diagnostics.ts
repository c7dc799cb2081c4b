import { channel, type Channel } from "node:diagnostics_channel";

/** A named place where a library tells tracers what it does; costs next to nothing unheard. */
export interface DiagnosticsChannel<Message> {
  readonly hasSubscribers: boolean;
  publish(message: Message): void;
  subscribe(heard: (message: Message) => void): void;
  unsubscribe(heard: (message: Message) => void): void;
}

/** The channel of this name in `node:diagnostics_channel`, one for the process. */
export function diagnosticsChannel<Message>(name: string): DiagnosticsChannel<Message> {
  const found: Channel = channel(name);
  return found as DiagnosticsChannel<Message>;
}
