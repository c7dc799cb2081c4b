// Starts third-party programs that consume the monitor's metrics and alerts.
import * as fs from "node:fs";
import * as path from "node:path";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import { serve, type HttpProcess } from "@naru/harness/http-process";
import { output } from "@naru/harness/processes";
import { openTelemetryProto } from "../../runner/toolchains.ts";

export const WAIT_MS = 50_000;
const BUILD_MS = 600_000;

/** Writes the configuration as JSON, which is valid YAML, and returns the flag that loads it. */
function configFlag(directory: string, name: string, config: object): string {
  const file = path.join(directory, `${name}.yml`);
  fs.writeFileSync(file, JSON.stringify(config));
  return `--config.file=${file}`;
}

/**
 * Starts Prometheus with two jobs for the target. One adds a `namespace` label, as in Kubernetes.
 */
export function startPrometheus(
  directory: string,
  { target, token }: { target: string; token: string },
): Promise<HttpProcess> {
  const jobs = [{}, { namespace: "shop" }].map((labels, index) => ({
    job_name: `job-${index}`,
    scrape_interval: "1s",
    authorization: { credentials: token },
    static_configs: [{ targets: [target], labels }],
  }));
  return servePrometheus(directory, { scrape_configs: jobs });
}

/** Starts Prometheus with the given configuration, and waits until it is ready. */
export function servePrometheus(directory: string, config: object): Promise<HttpProcess> {
  const args = [
    configFlag(directory, "prometheus", config),
    `--storage.tsdb.path=${directory}/tsdb`,
    "--web.listen-address",
  ];
  return serve("prometheus", args, "/-/ready");
}

export function startAlertmanager(directory: string, webhook: string): Promise<HttpProcess> {
  const config = {
    route: { receiver: "naru", group_by: ["cluster_name"], group_wait: "0s" },
    receivers: [{ name: "naru", webhook_configs: [{ url: webhook }] }],
  };
  const args = [
    configFlag(directory, "alertmanager", config),
    `--storage.path=${directory}/silences`,
    "--cluster.listen-address=",
    "--web.listen-address",
  ];
  return serve("prometheus-alertmanager", args, "/-/ready");
}

/** Builds statsd_exporter with Go, which takes about a minute, and starts it. */
export async function startStatsdExporter(udpPort: number): Promise<HttpProcess> {
  await output("go", ["install", "github.com/prometheus/statsd_exporter@v0.28.0"], {
    env: { GOBIN: cacheDirectory },
    limitMs: BUILD_MS,
  });
  const args = [
    `--statsd.listen-udp=127.0.0.1:${udpPort}`,
    "--statsd.listen-tcp=",
    "--web.listen-address",
  ];
  return serve(path.join(cacheDirectory, "statsd_exporter"), args, "/metrics");
}

const READ_OTLP = `
import sys
from google.protobuf.json_format import Parse
from opentelemetry.proto.collector.metrics.v1.metrics_service_pb2 import ExportMetricsServiceRequest
request = Parse(sys.stdin.read(), ExportMetricsServiceRequest())
for metric in request.resource_metrics[0].scope_metrics[0].metrics:
    for point in metric.gauge.data_points:
        pairs = [f"{a.key}={a.value.string_value or a.value.int_value}" for a in point.attributes]
        print(metric.name, *pairs, point.as_int)
`;

/**
 * Parses an OTLP body with OpenTelemetry's protobuf definitions, which reject unknown fields.
 * Returns one line per data point.
 */
export function readOtlp(body: string): Promise<string> {
  return output(openTelemetryProto.command, ["-c", READ_OTLP], { input: body });
}
