import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { codeOf } from "../streams-error.ts";

const GROUP_AND_OTHER_BITS = 0o077;

/** The default of `state.dir`. */
export function defaultStateDir(): string {
  return path.join(os.tmpdir(), "naru-streams");
}

/**
 * Returns the default of `state.dir`, with the user's ID appended if another user has taken it. An
 * application keeps that choice when the other user's directory is deleted.
 */
export function usableDefaultStateDir(applicationId: string): string {
  const common = defaultStateDir();
  const userId = process.geteuid?.();
  if (userId === undefined) return common;

  const own = `${common}-${userId}`;
  if (isOwner(userId, `${own}/${applicationId}`)) return own;

  const existing = fs.existsSync(`${common}/${applicationId}`)
    ? `${common}/${applicationId}`
    : common;
  return isWriteDenied(existing) ? own : common;
}

/** Removes the permissions of other users from a directory, if its volume allows that. */
export function restrictToOwner(directory: string): void {
  try {
    fs.chmodSync(directory, fs.statSync(directory).mode & ~GROUP_AND_OTHER_BITS);
  } catch {
    // The directory has another owner, as with Kubernetes' fsGroup, or its volume has no modes.
  }
}

function isOwner(userId: number, directory: string): boolean {
  return fs.existsSync(directory) && fs.statSync(directory).uid === userId;
}

function isWriteDenied(directory: string): boolean {
  try {
    fs.accessSync(directory, fs.constants.W_OK);
    return false;
  } catch (error) {
    return codeOf(error) === "EACCES";
  }
}
