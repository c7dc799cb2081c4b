import type { OptionDeclaration } from "../command.ts";

export const throttleOption = {
  name: "throttle",
  kind: "integer",
  value: "BYTES",
  doc: "Bytes a second that each broker copies at most. Taken off when the moves have ended.",
} as const satisfies OptionDeclaration;
