import type { KafkaOptions } from "@naru/client";
import type { Io } from "../../io.ts";
import {
  clientSettings,
  clientFileProperties,
  propertiesFromArgs,
  type Properties,
} from "../framework/client-properties.ts";
import { UsageError, type ParsedFlags } from "../framework/parsed-flags.ts";
import { usageError } from "../framework/tool.ts";
import type { Services } from "../../services.ts";
import type { FlagName, ToolOptions } from "./flags.ts";

/** Throws Kafka's message for conflicting flags. */
export function checkFlags(options: ToolOptions): void {
  if (options.has("topic") === options.has("include")) {
    throw usageError("Exactly one of the following arguments is required: [topic], [include]");
  }
  if (options.integer("partition") !== undefined) {
    if (!options.has("topic")) {
      throw usageError("The topic is required when partition is specified.");
    }
    if (options.has("from-beginning") && options.has("offset")) {
      throw usageError("Options from-beginning and offset cannot be specified together.");
    }
  } else if (options.has("offset")) {
    throw usageError("The partition is required when offset is specified.");
  }
  if (!options.has("bootstrap-server")) {
    throw usageError('Missing required argument "[bootstrap-server]"');
  }
}

/** Returns the flag name that was used. A deprecated name prints Kafka's warning. */
export function usedFlagName<Name extends string>(
  options: ParsedFlags<Name>,
  [older, newer]: readonly [Name, Name],
  io: Pick<Io, "out">,
): Name {
  if (!options.has(older)) return newer;
  if (options.has(newer))
    throw usageError(`Options --${older} and --${newer} cannot be specified together.`);
  io.out(
    `Option --${older} is deprecated and will be removed in a future version. Use --${newer} instead.`,
  );
  return older;
}

/** Returns the consumer properties that the user supplied. */
export async function consumerProperties(
  options: ParsedFlags<FlagName | "consumer-config">,
  services: Services,
  io: Pick<Io, "out">,
): Promise<Properties> {
  const inlineFlag = usedFlagName(options, ["consumer-property", "command-property"], io);
  // The share consumer spells the deprecated flag with a hyphen.
  const deprecated = options.has("consumer-config") ? "consumer-config" : "consumer.config";
  const config = usedFlagName(options, [deprecated, "command-config"], io);
  const configProperties = await clientFileProperties(options.text(config), services);
  const inlineProperties = propertiesFromArgs(options.all(inlineFlag));
  checkGroup(options, [configProperties, inlineProperties]);
  return new Map([...configProperties, ...inlineProperties]);
}

/** Throws if --group, the config file and the property flags specify different group IDs. */
function checkGroup(options: ToolOptions, sources: readonly Properties[]): void {
  const groupIds = [options.text("group"), ...sources.map((each) => each.get("group.id"))];
  const groups = [...new Set(groupIds.filter((name) => name !== undefined))];
  if (groups.length > 1) {
    throw usageError(
      "The group ids provided in different places (directly using '--group', via '--consumer-property', " +
        "or via '--consumer.config') do not match. Detected group ids: " +
        groups.map((group) => `'${group}'`).join(", "),
    );
  }
  if (groups.length > 0 && options.has("partition")) {
    throw usageError("Options group and partition cannot be specified together.");
  }
}

/** Builds the consumer settings. Flags override properties, which override defaults. */
export function settingsOfConsumer(
  options: ToolOptions,
  properties: Properties,
  { io, services }: { readonly io: Pick<Io, "err">; readonly services: Services },
): KafkaOptions {
  const reset = properties.get("auto.offset.reset");
  if (options.has("from-beginning") && reset !== undefined && reset !== "earliest") {
    const message = `Can't simultaneously specify --from-beginning and 'auto.offset.reset=${reset}', please remove one option`;
    throw new UsageError(message, { showsUsage: false });
  }

  const all = new Map([
    ["client.id", "console-consumer"],
    ["auto.offset.reset", options.has("from-beginning") ? "earliest" : "latest"],
    ["isolation.level", "read_uncommitted"],
    ...properties,
  ]);
  const isolation = options.text("isolation-level");
  if (isolation !== undefined) all.set("isolation.level", isolation);

  const group = options.text("group");
  if (group !== undefined) all.set("group.id", group);
  if (!all.has("group.id") && !options.has("partition")) {
    all.set("group.id", `console-consumer-${services.runtime.random.integer(100_000)}`);
    // A generated group ID is never reused, so do not commit offsets by default.
    if (!all.has("enable.auto.commit")) all.set("enable.auto.commit", "false");
  }

  return clientSettings(all, "consumer", io);
}

/** Returns the start offset for --partition. */
export function startOffset(options: ToolOptions): "earliest" | "latest" | number {
  const text = options.text("offset");
  if (text === undefined) return options.has("from-beginning") ? "earliest" : "latest";
  const name = text.toLowerCase();
  if (name === "earliest" || name === "latest") return name;
  if (/^\+?\d+$/.test(text) && Number.isSafeInteger(Number(text))) return Number(text);
  throw usageError(
    `The provided offset value '${text}' is incorrect. Valid values are 'earliest', 'latest', or a non-negative long.`,
  );
}
