import type { CommandDeclaration, OptionsOf } from "../command.ts";

export const backupDeclaration = {
  name: "backup",
  summary: "Write the data of a single broker to a tar archive.",
  details:
    "The broker may be running or stopped. The archive has its records, transactions, offsets, " +
    "schemas, users and ACLs at one instant. It does not include the secure directory. A stopped " +
    "broker cannot start until its backup has finished.",
  arguments: [{ name: "file", doc: "Path of the archive, or - for standard output." }],
  options: [
    {
      name: "data-dir",
      kind: "text",
      value: "DIR",
      default: "./naru-data",
      doc: "Data directory of the broker.",
    },
  ],
  examples: [
    { line: "naru backup naru.tar", doc: "Back up ./naru-data." },
    { line: "naru backup - --data-dir /data", doc: "Write the archive to a pipe." },
  ],
} as const satisfies CommandDeclaration;

export const restoreDeclaration = {
  name: "restore",
  summary: "Restore a backup into an empty data directory.",
  details:
    "Verifies every file. A broker cannot start on the directory until the restore has " +
    "succeeded. Restart all clients afterwards. Move the stateDir of each streams application " +
    "aside before it restarts.",
  arguments: [{ name: "file", doc: "Path of the archive, or - for standard input." }],
  options: [
    {
      name: "data-dir",
      kind: "text",
      value: "DIR",
      default: "./naru-data",
      doc: "Empty or missing directory to restore into.",
    },
    {
      name: "check",
      kind: "switch",
      doc: "Verify the archive and its records, and write nothing.",
    },
  ],
  examples: [
    { line: "naru restore naru.tar", doc: "Restore into ./naru-data." },
    { line: "gunzip < naru.tar.gz | naru restore - --check", doc: "Verify a compressed archive." },
  ],
} as const satisfies CommandDeclaration;

export type BackupOptions = OptionsOf<typeof backupDeclaration>;
export type RestoreOptions = OptionsOf<typeof restoreDeclaration>;
