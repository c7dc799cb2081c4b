import { withUsage } from "../framework/tool.ts";
import {
  checkAvailable,
  checkClashes,
  checkDescribe,
  clash,
  oneOf,
} from "../kafka-consumer-groups/check-flags.ts";
import type { Given } from "../kafka-consumer-groups/flags.ts";

const actions = ["list", "describe", "delete", "reset-offsets", "delete-offsets"] as const;
const selectors = ["to-datetime", "to-earliest", "to-latest"] as const;

/** Returns the requested action. Throws Kafka's message for conflicting flags. */
export function checkFlags(given: Given): (typeof actions)[number] {
  checkAvailable(given);
  if (!given.has("bootstrap-server"))
    throw withUsage('Missing required argument "[bootstrap-server]"');
  const requested = actions.filter((action) => given.has(action));
  if (requested.length !== 1)
    throw withUsage(`Command must include exactly one action: --${actions.join(", --")}.`);
  if (given.has("describe")) checkDescribe(given, given.has("group") || given.has("all-groups"));
  if (given.has("delete")) checkDelete(given);
  if (given.has("delete-offsets") && !(given.has("group") && given.has("topic")))
    throw withUsage("Option [delete-offsets] takes the following options: [group], [topic]");
  if (given.has("reset-offsets")) checkReset(given);
  checkClashes(given);
  return requested[0]!;
}

function checkDelete(given: Given): void {
  if (!given.has("group") && !given.has("all-groups"))
    throw withUsage("Option [delete] takes the options [group] or [all-groups]");
  if (given.has("topic")) throw withUsage("Option [delete] does not take the option: [topic]");
}

function checkReset(given: Given): void {
  if (given.has("dry-run") && given.has("execute"))
    throw withUsage("Option [reset-offsets] only accepts one of [execute] and [dry-run]");
  if (!given.has("dry-run") && !given.has("execute"))
    throw withUsage("Option [reset-offsets] takes the option: [execute] or [dry-run]");
  if (!given.has("group")) throw withUsage("Option [reset-offsets] takes the option: [group]");
  if (!given.has("topic") && !given.has("all-topics"))
    throw oneOf("reset-offsets", "[all-topics], [topic]");
  const [first, second] = selectors.filter((selector) => given.has(selector));
  if (first === undefined) throw oneOf("reset-offsets", `[${selectors.join("], [")}]`);
  if (second !== undefined) throw clash(first, second);
}
