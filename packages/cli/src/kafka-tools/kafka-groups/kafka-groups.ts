import { PublicAdmin, type GroupListing } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { capitalize } from "../kafka-consumer-groups/list.ts";
import { formatColumns } from "../framework/columns.ts";
import { toolErrorText, runTool, readClientSettings, usageError } from "../framework/tool.ts";
import { connectCluster, type Services } from "../../services.ts";
import { flags, groupTypeFlags, type ToolOptions } from "./flags.ts";

const tool = { flags, description: "This tool helps to list groups of all types." };

/** Apache Kafka's kafka-groups: lists groups of all types. */
export function kafkaGroups(args: readonly string[], services: Services, io: Io): Promise<number> {
  return runTool(tool, { args, io }, (options) => run(options, services, io));
}

async function run(options: ToolOptions, services: Services, io: Io): Promise<number> {
  if (!options.has("list")) throw usageError("Command must include exactly one action: --list.");
  if (!options.has("bootstrap-server")) {
    throw usageError('Missing required argument "[bootstrap-server]"');
  }

  const isSelected = groupFilter(options);
  const settings = await readClientSettings(options.text("command-config"), { services, io });

  try {
    const cluster = await connectCluster(
      services,
      options.text("bootstrap-server") ?? "",
      settings,
    );
    try {
      const groups = await new PublicAdmin(cluster).listGroups();
      for (const line of tableLines(groups.filter(isSelected))) io.out(line);
    } finally {
      cluster.close();
    }
    return 0;
  } catch (error) {
    io.out(`Error while executing groups command : ${toolErrorText(error)}`);
    return 1;
  }
}

const TYPES = ["classic", "consumer", "share", "streams"];

/** Returns the filter from the flags. Without one, all groups match. */
function groupFilter(options: ToolOptions): (group: GroupListing) => boolean {
  const selected = groupTypeFlags.filter((kind) => options.has(kind));
  const hasType = options.has("group-type") || options.has("protocol");
  for (const kind of selected) {
    const other =
      selected.find((each) => each !== kind) ?? (hasType ? filterName(options) : undefined);
    if (other !== undefined)
      throw usageError(`Option "[${kind}]" can't be used with option "[${other}]"`);
  }

  const type = options.text("group-type")?.toLowerCase();
  if (type !== undefined && !TYPES.includes(type)) {
    throw usageError("--group-type must be a valid group type.");
  }
  const protocol = options.text("protocol");
  const [kind] = selected;

  return ({ type: groupType, protocol: protocolType }) => {
    const lowerCaseType = groupType.toLowerCase();
    if (kind === "consumer") {
      const isClassic =
        lowerCaseType === "classic" && (protocolType === "consumer" || protocolType === "");
      return lowerCaseType === "consumer" || isClassic;
    }
    if (kind !== undefined) return lowerCaseType === kind;
    return (
      (type === undefined || lowerCaseType === type) && (protocol ?? protocolType) === protocolType
    );
  };
}

function filterName(options: ToolOptions): string {
  return options.has("group-type") ? "group-type" : "protocol";
}

/**
 * Every column is as wide as the longest group id. Rows end with one more space than the header.
 */
function tableLines(groups: readonly GroupListing[]): string[] {
  const widest = Math.max(20, ...groups.map(({ groupId }) => groupId.length));
  const widths = [widest, widest, widest];
  const rows = groups.map(({ groupId, type, protocol }) => [groupId, capitalize(type), protocol]);
  const [header = ""] = formatColumns([["GROUP", "TYPE", "PROTOCOL"]], widths);
  return [header, ...formatColumns(rows, widths).map((line) => `${line} `)];
}
