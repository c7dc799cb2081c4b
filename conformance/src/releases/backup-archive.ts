import * as path from "node:path";
import { cliOutput } from "@naru/harness/cli-process";
import { output } from "@naru/harness/processes";
import { cliOf, type StartOptions } from "./started-naru.ts";

const ARCHIVE = "backup.tar";

/** Runs a release's `naru backup` on the data directory of a fixture. */
export async function writeBackup({ sources, directory }: StartOptions): Promise<void> {
  const args = [...cliOf(sources), "backup", ARCHIVE, "--data-dir=data"];
  await output(process.execPath, args, { cwd: directory });
}

/** Runs the current `naru restore`, which fails if the fixture still has a data directory. */
export async function restoreBackup(directory: string): Promise<void> {
  const archive = path.join(directory, ARCHIVE);
  await cliOutput(["restore", archive, `--data-dir=${path.join(directory, "data")}`]);
}
