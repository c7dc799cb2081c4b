import { readdirSync } from "node:fs";
import {
  reactions,
  type ErrorRow,
  type ErrorTable,
} from "../packages/client/test/error-tables/reactions.ts";

const directory = new URL("../packages/client/test/error-tables/", import.meta.url);

/** Generates `docs/reference/error-handling.md` from the tables of the error tests. */
export async function errorHandlingPage(): Promise<string> {
  const files = readdirSync(directory).filter((name) => name.endsWith("-table.ts"));
  const modules = await Promise.all(
    files
      .toSorted()
      .map((name) => import(new URL(name, directory).href) as Promise<{ table: ErrorTable }>),
  );

  return [
    "# Error handling in the clients",
    "",
    "The reaction of each client to each [error code](errors.md), and its differences from the Java client of Apache Kafka 4.3.",
    "Naru's reactions are tested by injecting the codes. Java's reactions are model-labelled from the source of the named classes.",
    "",
    "| Reaction | Meaning |",
    "| --- | --- |",
    ...Object.entries(reactions).map(([name, meaning]) => `| ${name} | ${meaning} |`),
    "",
    "A retried error code is logged as one warning when it has lasted for 10 seconds. A connection failure is logged immediately.",
    "A second line reports the recovery. Admin calls, offset lookups and commits may instead report the error when they time out.",
    "",
    ...modules.flatMap(({ table }) => sectionOf(table)),
  ].join("\n");
}

function sectionOf({ client, apis }: ErrorTable): string[] {
  const tables = Object.entries(apis).flatMap(([name, { source, rows }]) => [
    `### ${name}`,
    "",
    `Java: ${source}.`,
    "",
    "| Error | Naru | Java | Reason for the difference |",
    "| --- | --- | --- | --- |",
    ...rows.map(lineOf),
    "",
  ]);
  return [`## ${client}`, "", ...tables];
}

function lineOf({ errors, java, naru = java, reason = "" }: ErrorRow): string {
  const codes =
    typeof errors === "string"
      ? `Any ${errors} code`
      : errors.map((name) => `\`${name}\``).join(", ");
  return `| ${codes} | ${naru} | ${java} | ${reason} |`;
}
