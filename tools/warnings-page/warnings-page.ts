import {
  warningCodes,
  type RepeatRule,
  type WarningCode,
} from "../../packages/runtime/src/warning-codes.ts";
import { explanations } from "./explanations.ts";

const INTRODUCTION = `# Warnings

A warning that advises about usage or configuration has a stable code after its text, such as
\`[NARU_STATIC_QUORUM]\`. Where there is no logger, it is a Node.js process warning with that code.

To disable warnings, list their codes in the environment variable \`NARU_DISABLE_WARNINGS\`, as in
\`NARU_DISABLE_WARNINGS=NARU_STATIC_QUORUM,NARU_FUTURE_TIMESTAMP\`. The variable is read for each
warning, so a program can also set it in \`process.env\`.

Reports of outages, failed records and damage have no code, and cannot be disabled. Warnings that
the drop-in shares with KafkaJS keep KafkaJS's exact text.
`;

export function warningsPage(): string {
  const sections = (Object.keys(warningCodes) as WarningCode[]).map((code) => {
    const [cause, remedy] = explanations[code];
    return `## ${code}\n\n${cause} ${repeatText(warningCodes[code])}\n\n${remedy}\n`;
  });
  return [INTRODUCTION, ...sections].join("\n");
}

function repeatText({ oncePer, intervalMs }: RepeatRule): string {
  if (oncePer === undefined) return "Logged each time.";

  const interval =
    intervalMs === undefined ? "" : ` in ${(intervalMs / 1_000).toLocaleString("en")} s`;
  return `Logged once per ${oncePer}${interval}.`;
}
