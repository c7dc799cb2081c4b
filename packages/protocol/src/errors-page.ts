import { errors } from "./errors.ts";

/** Generates `docs/reference/errors.md`, which lists every protocol error by code. */
export function errorsPage(): string {
  const rows = Object.entries(errors)
    .toSorted(([, a], [, b]) => a.code - b.code)
    .map(
      ([name, { code, retriable, description }]) =>
        `| ${code} | \`${name}\` | ${retriable ? "yes" : "no"} | ${description} |`,
    );
  return [
    "# Error codes",
    "",
    "All protocol errors, with Kafka's codes and names. *Retriable* means that the same request may",
    "succeed later. The [reaction of a client](error-handling.md) also depends on the API.",
    "",
    "| code | name | retriable | meaning |",
    "| ---: | --- | --- | --- |",
    ...rows,
    "",
  ].join("\n");
}
