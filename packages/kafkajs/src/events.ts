import { toError, type Clock } from "@naru/runtime";
import type {
  ClientPayloads,
  ConsumerPayloads,
  EventNames,
  InstrumentationEvent,
  Logger,
} from "../types/index.js";
import { check } from "./errors/check.ts";

export type ClientKind = "admin" | "consumer" | "producer";
type EventKey = keyof ConsumerPayloads;
type Listener = (event: InstrumentationEvent<never>) => unknown;

const requestKeys = ["REQUEST", "REQUEST_TIMEOUT", "REQUEST_QUEUE_SIZE"] as const;
const clientKeys: readonly EventKey[] = ["CONNECT", "DISCONNECT", ...requestKeys];
const consumerKeys: readonly EventKey[] = [
  "HEARTBEAT",
  "COMMIT_OFFSETS",
  "GROUP_JOIN",
  "FETCH",
  "FETCH_START",
  "START_BATCH_PROCESS",
  "END_BATCH_PROCESS",
  "CONNECT",
  "DISCONNECT",
  "STOP",
  "CRASH",
  "REBALANCING",
  "RECEIVED_UNSUBSCRIBED_TOPICS",
  ...requestKeys,
];

let eventCount = 0;

/** The instrumentation events of one client. */
export class Events {
  readonly #kind: ClientKind;
  readonly #keys: readonly EventKey[];
  readonly #clock: Clock;
  readonly #logger: Logger;
  /** The lists are copy-on-write, so that a listener can remove itself during an emit. */
  readonly #listeners = new Map<EventKey, readonly { readonly listener: Listener }[]>();

  constructor(kind: ClientKind, clock: Clock, logger: Logger) {
    this.#kind = kind;
    this.#keys = kind === "consumer" ? consumerKeys : clientKeys;
    this.#clock = clock;
    this.#logger = logger;
  }

  /** Returns the value of the client's `events` property. */
  names<Kind extends ClientKind>(): EventNames<
    Kind,
    Kind extends "consumer" ? ConsumerPayloads : ClientPayloads
  > {
    return Object.fromEntries(this.#keys.map((key) => [key, this.#nameOf(key)])) as never;
  }

  /** Implements the client's `on` method. */
  readonly on = (name: string, listener: Listener): (() => void) => {
    const key = this.#keys.find((each) => this.#nameOf(each) === name);
    const known = this.#keys.map((each) => `${this.#kind}.events.${each}`);
    check(key, `Event name should be one of ${known.join(", ")}`);
    const entry = { listener };
    const entries = () => this.#listeners.get(key) ?? [];
    this.#listeners.set(key, [...entries(), entry]);
    return () => {
      this.#listeners.set(
        key,
        entries().filter((each) => each !== entry),
      );
    };
  };

  hasListeners(key: EventKey): boolean {
    return (this.#listeners.get(key)?.length ?? 0) > 0;
  }

  /** Calls the listeners synchronously, without awaiting them. */
  emit<Key extends EventKey>(key: Key, payload?: ConsumerPayloads[Key]): void {
    if (!this.hasListeners(key)) return;
    const event = {
      id: eventCount,
      type: this.#nameOf(key),
      timestamp: this.#clock.nowMs(),
      payload,
    };
    eventCount += 1;
    for (const { listener } of this.#listeners.get(key)!) void this.#call(listener, event as never);
  }

  async #call(listener: Listener, event: InstrumentationEvent<never>): Promise<void> {
    try {
      await listener(event);
    } catch (error) {
      const { message, stack } = toError(error);
      this.#logger.error(`Failed to execute listener: ${message}`, {
        eventName: event.type,
        stack,
      });
    }
  }

  #nameOf(key: EventKey): string {
    return `${this.#kind}.${key.startsWith("REQUEST") ? "network." : ""}${key.toLowerCase()}`;
  }
}
