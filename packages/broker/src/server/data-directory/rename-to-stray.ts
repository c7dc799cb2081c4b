import type { Runtime } from "@naru/runtime";

/** Returns a unique suffix for a log directory that neither Naru nor Kafka loads or deletes. */
export function straySuffix({ random }: Pick<Runtime, "random">): string {
  return `.${Buffer.from(random.bytes(new Uint8Array(16))).toString("hex")}-stray`;
}

/** Renames a metadata log to `-stray`, and returns its new path. */
export async function renameToStray(runtime: Runtime, directory: string): Promise<string> {
  const stray = directory + straySuffix(runtime);
  await runtime.disk.renameWhenFree(directory, stray);
  await runtime.disk.syncFolder(directory.slice(0, directory.lastIndexOf("/")));
  return stray;
}
