import type { Finding } from "./finding.ts";
import { isGenerated, isInside, isTest, linesOf, type Tree, type TreeFile } from "./tree.ts";

/** A pattern that is not allowed in the repository. */
interface BannedPattern {
  readonly pattern: RegExp;
  /** Explains why the pattern is banned, and what to do instead. */
  readonly reason: string;
  /** Selects the files that the rule applies to. Default: all files. */
  readonly applies?: (name: string) => boolean;
}

const isCode = (name: string): boolean => /\.(tsx?|mts|mjs|sh)$/.test(name);
// The CLI is exempt, because it runs in its own process with one copy of each class.
const isLibrary = (name: string): boolean =>
  /^packages\/(?!cli\/).*\/src\/.*\.ts$/.test(name) && !isTest(name);
const recordDirectories = ["log", "partition", "network", "apis"];
const isRecordPath = (name: string): boolean =>
  recordDirectories.some((directory) => isInside(name, `packages/broker/src/${directory}`)) &&
  !isTest(name);

// Each banned word below contains a tilde, so that the check does not flag this file.
function removeTildes(text: string): string {
  return text.replaceAll("~", "");
}

function pattern(text: string, flags = ""): RegExp {
  return new RegExp(removeTildes(text), flags);
}

const bannedPatterns: readonly BannedPattern[] = [
  {
    pattern: /^(<{7}|>{7}) \S/,
    reason: "is what a merge left. Choose one of the two sides.",
  },
  {
    pattern: pattern(String.raw`\bFIX~ME\b`),
    reason: "may not land. Fix it, or file an issue and name it.",
    applies: isCode,
  },
  {
    pattern: pattern(String.raw`\bTO~DO\b(?!\s*\(?#\d)`),
    reason: removeTildes("needs the number of an issue, as in TO~DO(#12)."),
    applies: isCode,
  },
  {
    pattern: pattern("@ts-(ig~nore|no~check)"),
    reason: "hides what the compiler knows. Use @ts-expect-error with a reason in a test.",
    applies: isCode,
  },
  {
    pattern: pattern(String.raw`\b(test|it|describe|suite)\.on~ly\(`),
    reason: "leaves the other tests out. Remove it before landing.",
    applies: isTest,
  },
  {
    // A conditional skip is allowed, because the test runs wherever its prerequisites exist.
    pattern: pattern(
      String.raw`\bsk~ip\s*[:=]\s*(["'\x60]|true\b)|\b(test|it|describe|suite)\.sk~ip\(`,
    ),
    reason: "disables a test permanently. Skip it on a condition, or remove it.",
    applies: isTest,
  },
  {
    pattern: /from "\.[^"]*\.test\.ts"/,
    reason: "imports a test file. Move the shared code to a *.fixture.ts file.",
    applies: isCode,
  },
  {
    pattern: pattern("oxlint-dis~able(?!.* -- )"),
    reason: "needs a reason after ' -- '.",
    applies: isCode,
  },
  {
    pattern: pattern(
      String.raw`inst~anceof (Error|(Disk|Network|Assertion|Decode|Protocol|Connection)Error)\b`,
    ),
    reason:
      "overlooks errors of Jest's realm and of a second copy of Naru. Use isError and its like.",
    applies: isLibrary,
  },
  {
    pattern: pattern(String.raw`Buffer\.con~cat\(`),
    reason: "copies on the path of a record. Write into the buffer that is there.",
    applies: isRecordPath,
  },
  {
    pattern: pattern(String.raw`(^|[\s"'(=:])/(ro~ot|ho~me|wo~rk|Us~ers)/\w`),
    reason: "is a path of one machine. Use a relative or a temporary one.",
  },
  {
    pattern: pattern("sha~red/(design|reference|tools)"),
    reason: "is not in this repository. Say it here, or leave it out.",
  },
  {
    pattern: pattern(String.raw`regis~try\.(npm~js|yarn~pkg)|arti~factory|ne~xus\.`, "i"),
    reason: "names a host that packages come from. npm's own configuration knows where.",
  },
  {
    pattern: pattern(String.raw`\b(clau~de|anthro~pic|chat~gpt|open~ai|language mo~del)\b`, "i"),
    reason: "says who typed, which the reader need not know.",
  },
];

// Generic file names that do not describe the contents.
const bannedNames = [
  "util",
  "utils",
  "helper",
  "helpers",
  "misc",
  "manager",
  "impl",
  "base",
  "common",
];

/** Checks for banned patterns, such as debug leftovers and local paths, and generic file names. */
export function checkBannedPatterns(tree: Tree): Finding[] {
  return tree
    .filter((file) => !isGenerated(file.path) && file.path !== "package-lock.json")
    .flatMap((file) => [...nameFindings(file), ...patternFindings(file)]);
}

function nameFindings(file: TreeFile): Finding[] {
  const stem = file.path.split("/").at(-1)?.split(".")[0] ?? "";
  const last = stem.split("-").at(-1) ?? "";
  if (!isCode(file.path) || !bannedNames.includes(last.toLowerCase())) return [];
  return [
    { file: file.path, message: `is named '${last}', which names nothing. Say what it holds.` },
  ];
}

function patternFindings(file: TreeFile): Finding[] {
  const banned = bannedPatterns.filter((rule) => rule.applies?.(file.path) ?? true);
  return linesOf(file.text).flatMap((text, index) =>
    banned.flatMap((rule) => {
      const found = rule.pattern.exec(text)?.[0].trim();
      if (found === undefined) return [];
      return [{ file: file.path, line: index + 1, message: `'${found}' ${rule.reason}` }];
    }),
  );
}
