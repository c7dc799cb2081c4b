import type { OptionDeclaration } from "../command.ts";

export const throttleOption = {
  name: "throttle",
  kind: "integer",
  value: "BYTES",
  doc: "Maximum replication rate per broker, in bytes per second. Removed when the reassignment completes.",
} as const satisfies OptionDeclaration;
