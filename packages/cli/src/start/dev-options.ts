import type { CommandDeclaration, OptionsOf } from "../command.ts";
import { startDeclaration } from "./start-options.ts";

type StartOption = (typeof startDeclaration.options)[number];

/** Returns options that `dev` shares with `start`. */
function sharedOptions<Name extends StartOption["name"]>(
  ...names: Name[]
): Extract<StartOption, { name: Name }>[] {
  return startDeclaration.options.filter((option): option is Extract<StartOption, { name: Name }> =>
    names.includes(option.name as Name),
  );
}

export const devDeclaration = {
  name: "dev",
  summary: "Start a development broker, console and registry.",
  details:
    "A preset of naru start. A request waits for its new topic, and a restarted consumer rejoins its " +
    "group immediately. Each difference from production is a broker property, which is printed " +
    "at startup and can be overridden with --set.",
  arguments: [],
  options: [
    {
      name: "topic",
      kind: "list",
      value: "NAME[:PARTITIONS]",
      doc: "Create a topic unless it exists. May be repeated.",
    },
    {
      name: "data-dir",
      kind: "text",
      value: "DIR",
      doc: "Keep the data in this directory. Default: in memory.",
    },
    {
      name: "containers",
      kind: "switch",
      doc: "Also accept the containers on this machine, at host.docker.internal:29092.",
    },
    {
      name: "containers-host",
      kind: "text",
      value: "NAME",
      doc: "Like --containers, but advertise this name or address.",
    },
    {
      name: "console-port",
      kind: "integer",
      value: "N",
      doc: "Port for the web console. 0 selects a free port. Default: 8092.",
    },
    {
      name: "schema-registry-port",
      kind: "integer",
      value: "N",
      doc: "Port for the schema registry. 0 selects a free port. Default: 8081.",
    },
    ...sharedOptions(
      "port",
      "config",
      "config-from-env",
      "set",
      "insecure-listen",
      "log-format",
      "log-level",
    ),
  ],
  examples: [
    { line: "naru dev", doc: "Listen on localhost:9092, with all data in memory." },
    {
      line: "naru dev --topic orders:3 --containers",
      doc: "Create a topic with three partitions, and accept clients in containers.",
    },
  ],
} as const satisfies CommandDeclaration;

export type DevOptions = OptionsOf<typeof devDeclaration>;
