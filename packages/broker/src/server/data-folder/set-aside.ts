import { renameWhenFree, type Runtime } from "@naru/runtime";

/** Returns a unique suffix for a log directory that neither Naru nor Kafka loads or deletes. */
export function straySuffix({ random }: Pick<Runtime, "random">): string {
  return `.${Buffer.from(random.bytes(new Uint8Array(16))).toString("hex")}-stray`;
}

/** Renames a metadata log to `-stray`, and returns its new path. */
export async function setAside(runtime: Runtime, folder: string): Promise<string> {
  const stray = folder + straySuffix(runtime);
  await renameWhenFree(runtime.disk, folder, stray);
  await runtime.disk.syncFolder(folder.slice(0, folder.lastIndexOf("/")));
  return stray;
}
