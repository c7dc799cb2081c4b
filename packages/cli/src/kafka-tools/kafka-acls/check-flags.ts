import { usageError } from "../framework/tool.ts";
import type { flags, ToolOptions } from "./flags.ts";

type Name = keyof typeof flags;

const roleConflictFlags = ["operation", "deny-principal", "deny-host"] as const;
const conflicts: readonly (readonly [Name, readonly Name[]])[] = [
  [
    "list",
    ["producer", "consumer", "allow-host", "allow-principal", "deny-host", "deny-principal"],
  ],
  ["producer", roleConflictFlags],
  ["consumer", roleConflictFlags],
];

/** Kafka's messages for missing and conflicting flags, in the order in which it checks them. */
const rules: readonly (readonly [
  applies: (has: (name: Name) => boolean) => boolean,
  text: string,
])[] = [
  [
    (has) => has("bootstrap-server") && has("bootstrap-controller"),
    "Only one of --bootstrap-server or --bootstrap-controller must be specified",
  ],
  [
    (has) => !has("bootstrap-server") && !has("bootstrap-controller"),
    "One of --bootstrap-server or --bootstrap-controller must be specified",
  ],
  [
    (has) => (["add", "remove", "list"] as const).filter(has).length !== 1,
    "Command must include exactly one action: --list, --add, --remove. ",
  ],
  ...conflicts.flatMap(([flag, others]) =>
    others.map((other): (typeof rules)[number] => [
      (has) => has(flag) && has(other),
      `Option "[${flag}]" can't be used with option "[${other}]"`,
    ]),
  ),
  [
    (has) => has("principal") && !has("list"),
    "The --principal option is only available if --list is set",
  ],
  [(has) => has("producer") && !has("topic"), "With --producer you must specify a --topic"],
  [
    (has) => has("idempotent") && !has("producer"),
    "The --idempotent option is only available if --producer is set",
  ],
  [
    (has) =>
      has("consumer") &&
      (!has("topic") ||
        !has("group") ||
        (!has("producer") && (has("cluster") || has("transactional-id")))),
    "With --consumer you must specify a --topic and a --group and no --cluster or --transactional-id option should be specified.",
  ],
];

/** Throws for the first invalid flag. */
export function checkFlags(options: ToolOptions): void {
  const violation = rules.find(([applies]) => applies((name) => options.has(name)));
  if (violation !== undefined) throw usageError(violation[1]);
}
