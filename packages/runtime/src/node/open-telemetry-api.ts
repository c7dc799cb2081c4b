import { advise, thisProcess } from "../advise.ts";
import { optionalModule } from "./optional-module.ts";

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
