import { hostname } from "node:os";
import { isCombinedNode, quorumConfigOf } from "@naru/broker/tools";
import type { ConfigEntry } from "@naru/config";
import { addressText } from "../name-of.ts";
import { settingOf } from "./config-entries.ts";
import { nodeIdIn } from "./controller.ts";
import type { StartOptions } from "./start-options.ts";

const DEFAULT_PORT = 9093;
const VOTER = /^(?:(\d{1,9})@)?(?:\[([\da-f:.]+)\]|([\w.-]+))(?::(\d{1,5}))?$/i;

/** A node of the quorum, and the address of its controller. */
export interface Voter {
  readonly id: number;
  readonly host: string;
  readonly port: number;
}

/** The voters of a combined node's cluster. */
export interface Voters {
  readonly local: Voter;
  readonly others: readonly Voter[];
}

/** Returns whether the settings describe a broker that is also one of several voters. */
export function isCombined(entries: readonly ConfigEntry[]): boolean {
  return isCombinedNode(quorumConfigOf((key) => settingOf(entries, key)));
}

/** Returns the voters, if the settings are those of a combined node and list it as one. */
export function votersIn(entries: readonly ConfigEntry[]): Voters | undefined {
  if (!isCombined(entries)) return undefined;
  const key = "controller.quorum.voters";
  const all = parseVoters(key, settingOf(entries, key) ?? "");
  const localVoter = all.find(({ id }) => id === nodeIdIn(entries));
  return localVoter && { local: localVoter, others: all.filter((each) => each !== localVoter) };
}

/** Returns the settings of --voters. `userEntries` are the user's other settings. */
export function voterEntries(
  { voters, host }: Pick<StartOptions, "voters" | "host">,
  userEntries: readonly ConfigEntry[],
  machineName = hostname(),
): ConfigEntry[] {
  if (voters === undefined) return [];
  const all = votersOfFlag(voters);
  const hasId = userEntries.some(({ key }) => key === "node.id" || key === "broker.id");
  const nodeId = hasId
    ? nodeIdIn(userEntries)
    : idOfMachine(all, host.length > 0 ? host : [machineName]);
  return Object.entries({
    "process.roles": "broker,controller",
    "node.id": String(nodeId),
    "controller.quorum.voters": all.map((each) => `${each.id}@${addressText(each)}`).join(),
  }).map(([key, value]) => ({ key, value, source: "--voters" }));
}

/** Parses the value of --voters. */
export function votersOfFlag(text: string): Voter[] {
  const all = parseVoters("--voters", text);
  if (all.length < 2)
    throw new Error(`--voters: found '${text}', expected three hosts, such as a,b,c.`);
  if (new Set(all.map(({ id }) => id)).size < all.length)
    throw new Error(`--voters: found '${text}', expected distinct IDs.`);
  return all;
}

function idOfMachine(voters: readonly Voter[], names: readonly string[]): number {
  // Either side may be a short name, and the other one fully qualified.
  const isQualifiedFormOf = (long: string, short: string): boolean =>
    `${long}.`.toLowerCase().startsWith(`${short}.`.toLowerCase());
  const matches = voters.filter(({ host }) =>
    names.some((name) => isQualifiedFormOf(host, name) || isQualifiedFormOf(name, host)),
  );
  if (matches.length === 1) return matches[0]!.id;
  throw new Error(
    `--voters: found ${matches.length} entries for ${names.join(", ")}, expected one. Pass this ` +
      "machine's name with --host, or its position in the list with --node-id.",
  );
}

function parseVoters(source: string, text: string): Voter[] {
  return (text.match(/[^\s,]+/g) ?? []).map((item, index) => {
    const [, id = index + 1, ipv6, host = ipv6, port = DEFAULT_PORT] = VOTER.exec(item) ?? [];
    if (host === undefined || Number(port) < 1 || Number(port) > 65_535)
      throw new Error(`${source}: found '${item}', expected [ID@]HOST[:PORT], such as 1@a:9093.`);
    return { id: Number(id), host, port: Number(port) };
  });
}
