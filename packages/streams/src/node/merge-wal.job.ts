import { jobUrl, type Job } from "@naru/runtime";

/** Copies the write-ahead log into its SQLite file, and syncs both. Returns SQLite's error. */
export function mergeWal(path: string): { message: string; errcode: unknown } | undefined {
  try {
    const database = new (process.getBuiltinModule("node:sqlite").DatabaseSync)(path);
    try {
      database.exec("PRAGMA wal_checkpoint(TRUNCATE)");
    } finally {
      database.close();
    }
    return undefined;
  } catch (error) {
    // Returned, because a thrown error would lose its code when passed between threads.
    const { message, errcode } = error as Error & { errcode?: number };
    return { message, errcode };
  }
}

export const mergeWalJob: Job<string, ReturnType<typeof mergeWal>> = {
  moduleUrl: jobUrl("./merge-wal.job.ts", import.meta.url),
  exportName: "mergeWal",
  run: mergeWal,
};
