// The properties that the console tools pass to their client, from a file and from flags.
import type { KafkaOptions } from "@naru/client";
import { parseProperties } from "@naru/config";
import { settingsOfEntries } from "../../command-config.ts";
import type { Io } from "../../io.ts";
import type { Services } from "../../services.ts";
import { UsageError } from "./parsed-flags.ts";
import { toolErrorText, clientConfigFile } from "./tool.ts";

/** Values by key. If a key is repeated, the last value wins. */
export type Properties = ReadonlyMap<string, string>;

/** Parses `key=value` arguments. As in Kafka's tools, a bare key has an empty value. */
export function propertiesFromArgs(args: readonly string[]): Properties {
  return new Map(
    args.map((arg) => {
      const at = arg.indexOf("=");
      return at < 0 ? [arg, ""] : [arg.slice(0, at), arg.slice(at + 1)];
    }),
  );
}

/** Reads the properties in a file. Returns none if no file is given. */
export async function fileProperties(
  file: string | undefined,
  services: Services,
): Promise<Properties> {
  if (file === undefined) return new Map();
  try {
    const entries = parseProperties(await services.readText(file));
    return new Map(entries.map(({ key, value }) => [key, value]));
  } catch (error) {
    const isMissing = error instanceof Error && "code" in error && error.code === "ENOENT";
    const message = isMissing ? `${file}: there is no such file.` : toolErrorText(error);
    throw new UsageError(message, { showsUsage: false });
  }
}

/** Reads client properties from the given file, or else from the file in NARU_COMMAND_CONFIG. */
export function clientFileProperties(
  file: string | undefined,
  services: Services,
): Promise<Properties> {
  return fileProperties(clientConfigFile(file), services);
}

/** Converts properties to client settings, and warns about properties that have no effect. */
export function clientSettings(
  properties: Properties,
  side: "producer" | "consumer",
  io: Pick<Io, "err">,
): KafkaOptions {
  const entries = Array.from(properties, ([key, value]) => {
    return { key, value, source: `${side} properties` };
  });
  const { settings, notes } = settingsOfEntries(entries, side);
  for (const note of notes) io.err(note);
  return settings;
}
