// Code shared by the three performance test tools.
import type { Kafka } from "@naru/client";
import type { Random } from "@naru/runtime";
import type { Io } from "../../io.ts";
import { connectKafka, type Services } from "../../services.ts";
import { clientSettings, type Properties } from "./client-properties.ts";
import type { ParsedFlags } from "./parsed-flags.ts";
import { usageError } from "./tool.ts";

const LETTER_A = 65;
const LETTER_COUNT = 26;

/** Creates a client from Java client properties, including `bootstrap.servers`. */
export function clientOf(
  properties: Properties,
  side: "producer" | "consumer",
  services: Services,
  io: Io,
): Promise<Kafka> {
  const settings = clientSettings(properties, side, io);
  if (settings.bootstrapServers === undefined)
    throw new Error("bootstrap.servers is not set, expected it or --bootstrap-server.");
  return connectKafka(services, settings.bootstrapServers, settings);
}

export function requireFlags<Name extends string>(
  options: ParsedFlags<Name>,
  names: readonly NoInfer<Name>[],
): void {
  const missing = names.find((name) => !options.has(name));
  if (missing !== undefined) throw usageError(`Missing required argument "[${missing}]"`);
}

/** Returns random capital letters, which compress as poorly as the payloads of Kafka's tools. */
export function randomLetters(random: Random, length: number): Uint8Array {
  return random.bytes(new Uint8Array(length)).map((byte) => LETTER_A + (byte % LETTER_COUNT));
}

/** Formats the table that `--print-metrics` prints. */
export function metricLines(
  metrics: object,
  { group, clientId }: Record<"group" | "clientId", string>,
): string[] {
  const rows = Object.entries(metrics).map(
    ([name, value]) => [`${group}:${name}:{client-id=${clientId}}`, Number(value)] as const,
  );
  const width = Math.max(...rows.map(([name]) => name.length));
  const lines = rows.map(([name, value]) => `${name.padEnd(width)} : ${value.toFixed(3)}`);
  return ["", `${"Metric Name".padEnd(width)}   Value`, ...lines.sort()];
}
