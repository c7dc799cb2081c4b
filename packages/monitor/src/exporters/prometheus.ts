import type { MonitorStatus } from "../findings.ts";
import type { LagView } from "../lag-view.ts";
import type { MonitorSettings } from "../monitor-options.ts";
import { kafkaExporterFamilies, namedClusterFamilies } from "./prometheus-families.ts";
import {
  defineFamilies,
  seconds,
  familiesUpTo,
  wholeCluster,
  type Family,
  type Labels,
} from "./series.ts";

/** A chunk takes about a millisecond to build, and fits in the heap's young generation. */
const CHUNK_CHARACTERS = 100_000;
const NEEDS_ESCAPE = /["\\\n]/;

/**
 * Yields `/metrics` in the Prometheus text format, in chunks, because it can reach 80 MB. Omits lag
 * while the cluster is unreachable, because stale values would look current.
 */
export function* prometheusText(
  view: LagView,
  status: MonitorStatus,
  { clusterName, detail }: Pick<MonitorSettings, "clusterName" | "detail">,
): Generator<string> {
  const clusterLabel = `cluster_name="${clusterName}"`;
  const monitorFamilies = defineFamilies(wholeCluster, () => ({}), {
    naru_up: ["1 if a broker responded to the last poll.", () => Number(status.isUp)],
    naru_last_update_timestamp_seconds: [
      "Time of the last successful poll.",
      () => seconds(status.updatedMs),
    ],
    naru_skipped_groups: [
      "Groups that are not monitored because of the group limit.",
      () => status.skippedGroupCount ?? null,
    ],
    kafka_consumergroup_poll_time_ms: [
      "Duration of the last poll.",
      () => (status.isUp ? status.lookMs : null),
    ],
  });

  for (const family of monitorFamilies) yield* familyText(family, view, clusterLabel);
  if (!status.isUp) return;

  for (const family of familiesUpTo(detail, kafkaExporterFamilies))
    yield* familyText(family, view, "");
  for (const family of familiesUpTo(detail, namedClusterFamilies))
    yield* familyText(family, view, clusterLabel);
}

function* familyText(family: Family, view: LagView, firstLabel: string): Generator<string> {
  const { name, help } = family;
  let head = `# HELP ${name} ${help}\n# TYPE ${name} ${typeOf(name)}\n`;
  let text = "";
  for (const [labels, value] of family.samples(view)) {
    text += `${head}${name}${labelsText(labels, firstLabel)} ${value}\n`;
    head = "";
    if (text.length < CHUNK_CHARACTERS) continue;
    yield text;
    text = "";
  }
  if (text !== "") yield text;
}

/** Prometheus reserves the `_sum` suffix, so kafka_exporter's two `_sum` metrics are untyped. */
function typeOf(name: string): string {
  return name.endsWith("_total") ? "counter" : name.endsWith("_sum") ? "untyped" : "gauge";
}

function labelsText(labels: Labels, first: string): string {
  let text = first;
  for (const key in labels)
    text += `${text === "" ? "" : ","}${key}="${escapeLabel(labels[key]!)}"`;
  return text === "" ? "" : `{${text}}`;
}

function escapeLabel(value: string | number): string | number {
  if (typeof value === "number" || !NEEDS_ESCAPE.test(value)) return value;
  return value.replace(/["\\]/g, "\\$&").replaceAll("\n", "\\n");
}
