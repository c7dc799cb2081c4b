import type { Io } from "../../io.ts";
import type { Services } from "../../services.ts";
import {
  fileProperties,
  propertiesFromArgs,
  type Properties,
} from "../framework/client-properties.ts";
import { usageError } from "../framework/tool.ts";
import { usedFlagName } from "./check-flags.ts";
import type { ToolOptions } from "./flags.ts";
import { coordinatorFormatter } from "./coordinator-formatter.ts";
import { defaultFormatter } from "./default-formatter.ts";
import type { MessageFormatter } from "./message-formatter.ts";

const DEFAULT_FORMATTER = "org.apache.kafka.tools.consumer.DefaultMessageFormatter";
const PACKAGE = "org.apache.kafka.tools.consumer.";
const EMPTY_BYTES = new Uint8Array(0);

const formatters: Readonly<Record<string, (properties: Properties) => MessageFormatter>> = {
  DefaultMessageFormatter: defaultFormatter,
  // Kafka's version also logs each record, but at a level that its tools do not print.
  LoggingMessageFormatter: defaultFormatter,
  NoOpMessageFormatter: () => () => EMPTY_BYTES,
  OffsetsMessageFormatter: () => coordinatorFormatter("offsets"),
  GroupMetadataMessageFormatter: () => coordinatorFormatter("groups"),
  TransactionLogMessageFormatter: () => coordinatorFormatter("transactions"),
};

/** Returns the formatter that the flags select and configure. */
export async function selectedFormatter(
  options: ToolOptions,
  services: Services,
  io: Pick<Io, "out">,
): Promise<MessageFormatter> {
  const className = options.text("formatter") ?? DEFAULT_FORMATTER;
  return formatterOf(className, await formatterProperties(options, services, io));
}

async function formatterProperties(
  options: ToolOptions,
  services: Services,
  io: Pick<Io, "out">,
): Promise<Properties> {
  const inlineFlag = usedFlagName(options, ["property", "formatter-property"], io);
  const properties = new Map(await fileProperties(options.text("formatter-config"), services));
  for (const kind of ["key", "value"] as const) {
    const className = options.text(`${kind}-deserializer`);
    if (className !== undefined) properties.set(`${kind}.deserializer`, className);
  }
  return new Map([...properties, ...propertiesFromArgs(options.all(inlineFlag))]);
}

/** Returns a formatter by its Java class name. As in Kafka, an unknown name is a usage error. */
function formatterOf(className: string, properties: Properties): MessageFormatter {
  const name = className.startsWith(PACKAGE) ? className.slice(PACKAGE.length) : "";
  const createFormatter = Object.hasOwn(formatters, name) ? formatters[name] : undefined;
  if (createFormatter === undefined) throw usageError(className);
  return createFormatter(properties);
}
