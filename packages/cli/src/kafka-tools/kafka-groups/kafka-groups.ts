import { PublicAdmin, type GroupListing } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { capitalized } from "../kafka-consumer-groups/list.ts";
import { columns } from "../framework/columns.ts";
import { bareFailure, runTool, settingsOf, withUsage } from "../framework/tool.ts";
import type { Services } from "../../services.ts";
import { flags, kinds, type Given } from "./flags.ts";

const tool = { flags, about: "This tool helps to list groups of all types." };

/** Apache Kafka's kafka-groups: lists groups of all types. */
export function kafkaGroups(words: readonly string[], services: Services, io: Io): Promise<number> {
  return runTool(tool, { words, io }, (given) => run(given, services, io));
}

async function run(given: Given, services: Services, io: Io): Promise<number> {
  if (!given.has("list")) throw withUsage("Command must include exactly one action: --list.");
  if (!given.has("bootstrap-server")) {
    throw withUsage('Missing required argument "[bootstrap-server]"');
  }
  const isWanted = groupFilter(given);
  const settings = await settingsOf(given.text("command-config"), { services, io });
  try {
    const cluster = await services.connect(given.text("bootstrap-server") ?? "", settings);
    try {
      const groups = await new PublicAdmin(cluster).listGroups();
      for (const line of lines(groups.filter(isWanted))) io.out(line);
    } finally {
      cluster.close();
    }
    return 0;
  } catch (error) {
    io.out(`Error while executing groups command : ${bareFailure(error)}`);
    return 1;
  }
}

const TYPES = ["classic", "consumer", "share", "streams"];

/** Returns the filter from the flags. Without one, all groups match. */
function groupFilter(given: Given): (group: GroupListing) => boolean {
  const asked = kinds.filter((kind) => given.has(kind));
  const hasType = given.has("group-type") || given.has("protocol");
  for (const kind of asked) {
    const other = asked.find((each) => each !== kind) ?? (hasType ? filterName(given) : undefined);
    if (other !== undefined)
      throw withUsage(`Option "[${kind}]" can't be used with option "[${other}]"`);
  }
  const type = given.text("group-type")?.toLowerCase();
  if (type !== undefined && !TYPES.includes(type)) {
    throw withUsage("--group-type must be a valid group type.");
  }
  const protocol = given.text("protocol");
  const [kind] = asked;
  return ({ type: groupType, protocol: protocolType }) => {
    const its = groupType.toLowerCase();
    if (kind === "consumer") {
      const isClassic = its === "classic" && (protocolType === "consumer" || protocolType === "");
      return its === "consumer" || isClassic;
    }
    if (kind !== undefined) return its === kind;
    return (type === undefined || its === type) && (protocol ?? protocolType) === protocolType;
  };
}

function filterName(given: Given): string {
  return given.has("group-type") ? "group-type" : "protocol";
}

/**
 * Every column is as wide as the longest group id. Rows end with one more space than the header.
 */
function lines(groups: readonly GroupListing[]): string[] {
  const widest = Math.max(20, ...groups.map(({ groupId }) => groupId.length));
  const widths = [widest, widest, widest];
  const rows = groups.map(({ groupId, type, protocol }) => [groupId, capitalized(type), protocol]);
  const [header = ""] = columns([["GROUP", "TYPE", "PROTOCOL"]], widths);
  return [header, ...columns(rows, widths).map((line) => `${line} `)];
}
