import type { Io } from "../../io.ts";
import {
  fileProperties,
  propertiesFromArgs,
  type Properties,
} from "../framework/client-properties.ts";
import { usageError } from "../framework/tool.ts";
import type { Services } from "../../services.ts";
import type { FlagName, ToolOptions } from "./flags.ts";

const LINE_READER = "org.apache.kafka.tools.LineMessageReader";

/** Deprecated flags and their replacements, in the order in which Kafka's tool checks them. */
const deprecatedFlags = [
  ["producer.config", "command-config"],
  ["producer-property", "command-property"],
  ["property", "reader-property"],
] as const satisfies readonly (readonly [FlagName, FlagName])[];

/** Throws Kafka's message for conflicting flags, and warns about deprecated flags. */
export function checkFlags(options: ToolOptions, io: Pick<Io, "out">): void {
  if (!options.has("topic")) throw usageError('Missing required argument "[topic]"');

  for (const [older, newer] of deprecatedFlags) {
    if (!options.has(older) || !options.has(newer)) continue;
    throw usageError(`Options --${newer} and --${older} cannot be specified together.`);
  }
  for (const [older, newer] of [deprecatedFlags[1], deprecatedFlags[0], deprecatedFlags[2]]) {
    if (options.has(older)) io.out(warning(older, "in a future version", newer));
  }
  if (options.has("max-partition-memory-bytes")) {
    io.out(warning("max-partition-memory-bytes", "in Apache Kafka 5.0", "batch-size"));
  }
  checkServer(options.text("bootstrap-server"));

  const reader = options.text("line-reader") ?? LINE_READER;
  if (reader !== LINE_READER) {
    throw new Error(
      `--line-reader: found '${reader}', expected ${LINE_READER}, the only one here.`,
    );
  }
}

function warning(older: FlagName, timing: string, newer: FlagName): string {
  return `Warning: --${older} is deprecated and will be removed ${timing}. Use --${newer} instead.`;
}

function checkServer(servers: string | undefined): void {
  if (servers === undefined) throw usageError("Error while validating the bootstrap address\n");
  const isValid = servers.split(",").every((server) => /^.+:\d+$/.test(server.trim()));
  if (!isValid) throw usageError("Please provide valid host:port like host1:9091,host2:9092\n");
}

/** Returns the properties from a file and a flag, under either of the flag's names. */
export async function propertiesOf(
  options: ToolOptions,
  names: {
    readonly files: readonly FlagName[];
    readonly inline: readonly FlagName[];
    readonly defaultFile?: string | undefined;
  },
  services: Services,
): Promise<Properties> {
  const file = names.files.find((name) => options.has(name));
  const args = names.inline.flatMap((name) => options.all(name));
  const configProperties = await fileProperties(
    file === undefined ? names.defaultFile : options.text(file),
    services,
  );
  return new Map([...configProperties, ...propertiesFromArgs(args)]);
}
