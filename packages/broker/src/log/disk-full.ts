import { isDiskError } from "@naru/runtime";

/** Resolves to false if `write` fails because the disk is full, and to true if it succeeds. */
export async function tryWriteUnlessDiskFull(write: () => Promise<unknown>): Promise<boolean> {
  try {
    await write();
    return true;
  } catch (error) {
    if (isDiskError(error) && error.code === "ENOSPC") return false;
    throw error;
  }
}
