import type { TextRequest, TextResponse } from "@naru/runtime/node";
import { isLoopbackHost } from "../config/listeners.ts";
import type { NodeMetrics } from "./node-metrics.ts";
import { prometheusText, type Family } from "./prometheus-text.ts";

/** Returns the handler of `/metrics`, `/healthz` and `/readyz` for a server bound to `host`. */
export function metricsRoutes(
  metrics: NodeMetrics,
  host: string,
): (request: TextRequest) => TextResponse {
  return ({ path, query, hostName }) => {
    // With DNS rebinding, a web page could read topic names and paths from a loopback address.
    const isUntrustedHost =
      isLoopbackHost(host) && !isLoopbackHost(hostName.replaceAll(/[[\]]/g, ""));

    if (path === "/healthz") return textResponse(200, "alive");
    if (path === "/readyz") {
      const { readiness, readinessDetail } = metrics;
      const detail = isUntrustedHost || readinessDetail === undefined ? "" : `\n${readinessDetail}`;
      return textResponse(readiness === "ready" ? 200 : 503, readiness + detail);
    }
    if (path !== "/metrics")
      return textResponse(404, "Not found. Use /metrics, /healthz or /readyz.");

    if (isUntrustedHost)
      return textResponse(
        403,
        "The Host header must be a loopback address. For remote access, set naru.metrics.host.",
      );
    return {
      status: 200,
      contentType: "text/plain; version=0.0.4; charset=utf-8",
      chunks: prometheusText(selectFamilies(metrics.families(), query.getAll("name[]"))),
    };
  };
}

function* selectFamilies(all: Iterable<Family>, names: readonly string[]): Iterable<Family> {
  for (const family of all) if (names.length === 0 || names.includes(family.name)) yield family;
}

function textResponse(status: number, text: string): TextResponse {
  return { status, chunks: [`${text}\n`] };
}
