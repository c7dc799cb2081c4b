import type { Finding } from "./finding.ts";
import type { Tree } from "./tree.ts";

interface LockEntry {
  readonly resolved?: string;
  readonly link?: boolean;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

const lockName = "package-lock.json";

/**
 * Checks that the lock file works on every platform and with every registry.
 *
 * npm silently omits another platform's optional package if the registry did not have it when the
 * lock file was written. It also records resolved URLs unless .npmrc disables that.
 */
export function checkLock(tree: Tree): Finding[] {
  const file = tree.find((each) => each.path === lockName);
  if (file === undefined) return [{ file: lockName, message: "is missing. Run npm install." }];
  const lock: { packages: Record<string, LockEntry> } = JSON.parse(file.text);
  return Object.entries(lock.packages).flatMap(([key, entry]) => [
    ...resolvedUrlFinding(key, entry),
    ...missingFindings(lock.packages, key, entry),
  ]);
}

function resolvedUrlFinding(key: string, entry: LockEntry): Finding[] {
  if (entry.resolved === undefined || !/^[a-z+]+:\/\//.test(entry.resolved)) return [];
  return [
    {
      file: lockName,
      message: `${key} has a download address. .npmrc must say omit-lockfile-registry-resolved=true; write the lock again.`,
    },
  ];
}

function missingFindings(
  packages: Readonly<Record<string, LockEntry>>,
  key: string,
  entry: LockEntry,
): Finding[] {
  const dependencyNames = Object.keys({ ...entry.dependencies, ...entry.optionalDependencies });
  return dependencyNames
    .filter((name) => !isLocked(packages, key, name))
    .map((name) => ({
      file: lockName,
      message: `${key || "the root"} needs ${name}, which the lock lacks: npm ci will refuse it. Pin a version whose packages all exist.`,
    }));
}

/** Follows Node.js module resolution: the package's directory, then each parent directory. */
function isLocked(
  packages: Readonly<Record<string, LockEntry>>,
  key: string,
  name: string,
): boolean {
  for (let directory = key; ; directory = parentOf(directory)) {
    if (packages[`${directory === "" ? "" : `${directory}/`}node_modules/${name}`] !== undefined)
      return true;
    if (directory === "") return false;
  }
}

function parentOf(directory: string): string {
  const at = directory.lastIndexOf("/");
  return at === -1 ? "" : directory.slice(0, at);
}
