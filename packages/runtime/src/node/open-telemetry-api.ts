import { optionalModule } from "./optional-module.ts";
import { emitWarning } from "./process.ts";

let hasWarned = false;

/**
 * Loads `@opentelemetry/api`, resolved from the module `from`. Returns undefined if it is missing
 * or too old. An old version only warns, because an unrelated dependency may have installed it.
 */
export function openTelemetryApi(from: string | undefined): unknown {
  const api = optionalModule("@opentelemetry/api", from) as object | undefined;
  if (api === undefined || ("metrics" in api && "createNoopMeter" in api)) return api;

  if (!hasWarned) {
    emitWarning(
      "Naru emits no spans or metrics, because the installed @opentelemetry/api has no metrics " +
        "API. Install @opentelemetry/api 1.4 or later.",
      "NARU_UNSUPPORTED_OPENTELEMETRY",
    );
  }
  hasWarned = true;
  return undefined;
}
