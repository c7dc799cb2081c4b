import type { LagView, Monitor } from "@naru/monitor";
import type { SchemaLookups } from "@naru/schema-registry/tools";
import type { Caller } from "./caller.ts";
import type { Input } from "./input.ts";
import type { FilterWorkers } from "./records/filter-workers.ts";

/** The request data and services that a handler receives. */
export interface HandlerContext {
  readonly input: Input;
  readonly caller: Caller;
  /** The monitor's results, restricted to what the caller is authorized to see. */
  readonly view: LagView;
  /** Not restricted to the caller. Check `view` before using it. */
  readonly monitor: Pick<Monitor, "history" | "status" | "alertStatus" | "clock" | "forget">;
  /** Decoders and filters, which are loaded when records are first read. */
  readonly filterWorkers: () => Promise<FilterWorkers>;
  /** Uses the console's credentials, not the caller's. */
  readonly registry: SchemaLookups | undefined;
  /** Aborts when the caller disconnects. */
  readonly signal: AbortSignal;
}
