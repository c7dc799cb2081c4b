import { DiskError, isDiskError } from "../disk.ts";
import type { DiskErrorCode } from "../disk.ts";
import { isError, messageOf } from "../is-error.ts";

/** Maps the system error codes that callers distinguish. */
const codes = new Map<string, DiskErrorCode>([
  ["ENOSPC", "ENOSPC"],
  ["EDQUOT", "ENOSPC"],
  ["EIO", "EIO"],
  ["ENOENT", "ENOENT"],
  ["EEXIST", "EEXIST"],
  ["EACCES", "EACCES"],
  ["EPERM", "EACCES"],
  ["EROFS", "EROFS"],
  ["EMFILE", "EMFILE"],
  ["ENFILE", "EMFILE"],
  ["EXDEV", "EXDEV"],
]);

const hints = new Map<DiskErrorCode, string>([
  ["ENOSPC", "Free space on the volume, or enlarge it."],
  ["EROFS", "Mount the volume as writable, or choose another directory."],
  ["EMFILE", "Raise the limit of open files (ulimit -n)."],
]);

/** Converts the error of a failed system call to a `DiskError`. */
export function toDiskError(operation: string, path: string, cause: unknown): DiskError {
  if (isDiskError(cause)) return cause;
  const osCode = osCodeOf(cause);
  const code = codes.get(osCode ?? "") ?? "OTHER";
  const hint = code === "EACCES" ? permissionHint() : hints.get(code);
  const reason = messageOf(cause);
  const hintSuffix = hint === undefined ? "" : ` ${hint}`;
  return new DiskError(`${path}: ${operation} failed: ${reason}.${hintSuffix}`, {
    code,
    path,
    cause,
    ...(hint === undefined ? {} : { hint }),
  });
}

function permissionHint(): string {
  const hint = "Grant read and write permission on this path to the user that runs this process";
  try {
    return `${hint} (id ${process.getuid!()}).`;
  } catch {
    // Windows has no user ids, and Deno needs --allow-sys to read them.
    return `${hint}.`;
  }
}

/** Returns the `code` of a Node error, such as ENOENT or EADDRINUSE. */
export function osCodeOf(error: unknown): string | undefined {
  if (!isError(error) || !("code" in error)) return undefined;
  return typeof error.code === "string" ? error.code : undefined;
}

/** Runs a synchronous system call, and converts its error to a `DiskError`. */
export function diskCall<Result>(operation: string, path: string, call: () => Result): Result {
  try {
    return call();
  } catch (error) {
    throw toDiskError(operation, path, error);
  }
}
