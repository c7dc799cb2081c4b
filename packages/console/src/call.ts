import type { LagView, Monitor } from "@naru/monitor";
import type { Caller } from "./caller.ts";
import type { Input } from "./input.ts";
import type { Sieves } from "./records/sieves.ts";

/** All that a handler has of a request. */
export interface Call {
  readonly input: Input;
  readonly caller: Caller;
  /** The monitor's findings as far as the caller may see them. */
  readonly view: LagView;
  /** It sees everything: ask `view` first. */
  readonly monitor: Pick<Monitor, "history" | "status" | "clock">;
  /** Decoders and filters, which are loaded when records are first read. */
  readonly sieves: () => Promise<Sieves>;
  /** Aborts when the caller has gone. */
  readonly signal: AbortSignal;
}
