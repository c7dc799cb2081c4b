import type { Voter } from "@naru/broker/tools";
import type { ConfigEntry } from "@naru/config";
import { listenersOf, listOf } from "../../secure/secure-entries.ts";
import type { ToolOptions } from "./flags.ts";

const quorumFlags = ["standalone", "initial-controllers", "no-initial-controllers"] as const;
const FLAGS_TEXT = "--standalone, --initial-controllers, or --no-initial-controllers";

/**
 * Returns the initial voters of a new directory (KIP-853). A static or existing quorum has none.
 */
export function initialVoters(
  options: ToolOptions,
  entries: readonly ConfigEntry[],
  localVoter: Omit<Voter, "endpoints">,
): Voter[] {
  checkFlags(options, entries);
  const name = (listOf(entries, "controller.listener.names")[0] ?? "CONTROLLER").toUpperCase();
  const initial = options.text("initial-controllers");
  if (initial !== undefined) return parseVoters(initial, name);
  if (!options.has("standalone")) return [];
  const listener = ["advertised.listeners", "listeners"]
    .flatMap((key) => listenersOf(entries, key))
    .find((each) => each.name === name);
  if (listener === undefined) throw new Error("You can only use --standalone on a controller.");
  const host = listener.host === "" ? "localhost" : listener.host;
  return [{ ...localVoter, endpoints: [{ ...listener, host }] }];
}

function checkFlags(options: ToolOptions, entries: readonly ConfigEntry[]): void {
  const [flag, second] = quorumFlags.filter((each) => options.has(each));
  if (second !== undefined)
    throw new Error(
      `kafka-storage: error: argument --${second}: not allowed with argument --${flag}`,
    );

  const isStatic = listOf(entries, "controller.quorum.voters").length > 0;
  if (isStatic && flag !== undefined && flag !== "no-initial-controllers") {
    throw new Error(
      "You cannot specify controller.quorum.voters and format the node with --initial-controllers or " +
        "--standalone. If you want to use dynamic quorum, please remove controller.quorum.voters and " +
        "specify controller.quorum.bootstrap.servers instead.",
    );
  }
  if (!isStatic && flag === undefined && listOf(entries, "process.roles").includes("controller")) {
    throw new Error(
      "Because controller.quorum.voters is not set on this controller, you must specify one of " +
        `the following: ${FLAGS_TEXT}.`,
    );
  }

  const invalidKraftVersion = isStatic || flag === undefined ? 1 : 0;
  if (options.all("feature").includes(`kraft.version=${invalidKraftVersion}`)) {
    throw new Error(
      `Cannot set kraft.version to ${invalidKraftVersion}. It is 1 exactly when controller.quorum.voters is ` +
        `empty and one of the flags ${FLAGS_TEXT} is used.`,
    );
  }
}

function parseVoters(text: string, name: string): Voter[] {
  const voters = new Map<number, Voter>();
  for (const entry of text.split(",")) {
    const [, id, host = "", port, voterDirectoryId] =
      /^(\d+)@\[?(.+?)\]?:(\d+):([\w-]{22})$/.exec(entry.trim()) ?? [];
    if (voterDirectoryId === undefined)
      throw new Error(
        `--initial-controllers: found '${entry}', expected ID@HOST:PORT:DIRECTORY_ID.`,
      );
    const voterId = Number(id);
    if (voters.has(voterId)) throw new Error(`Node id ${id} was specified more than once.`);
    voters.set(voterId, {
      voterId,
      voterDirectoryId,
      endpoints: [{ name, host, port: Number(port) }],
    });
  }
  return [...voters.values()];
}
