import { advise, thisProcess } from "../advise.ts";
import { optionalModule } from "./optional-module.ts";

type Providers = Readonly<Partial<Record<"trace" | "metrics", unknown>>>;

/** The global in which every copy of version 1 of the API stores the registered providers. */
const PROVIDERS = Symbol.for("opentelemetry.js.api.1");

/**
 * Loads `@opentelemetry/api`, resolved from the module `from`. Returns undefined if it is missing
 * or too old. An old version only warns, because an unrelated dependency may have installed it.
 */
export function openTelemetryApi(from: string | undefined): unknown {
  const api = optionalModule("@opentelemetry/api", from) as object | undefined;
  if (api === undefined || ("metrics" in api && "createNoopMeter" in api)) return api;

  advise(
    thisProcess,
    "NARU_UNSUPPORTED_OPENTELEMETRY",
    "Naru emits no spans or metrics, because the installed @opentelemetry/api has no metrics " +
      "API. Install @opentelemetry/api 1.4 or later.",
  );
  return undefined;
}

/**
 * Returns whether an SDK has registered a provider. Check it before loading the API, which blocks
 * the event loop for about 20 ms. A tracer provider can also mean metrics, because Elastic's APM
 * agent registers only that one, and patches the API to supply its meters.
 */
export function hasOpenTelemetryProvider(): boolean {
  // oxlint-disable-next-line no-restricted-globals -- reads only OpenTelemetry's global
  const providers = Reflect.get(globalThis, PROVIDERS) as Providers | undefined;
  return providers?.trace !== undefined || providers?.metrics !== undefined;
}
