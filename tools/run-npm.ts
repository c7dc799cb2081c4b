import { spawnSync, type SpawnSyncOptions } from "node:child_process";

/** Runs npm in a directory, and discards its standard output. Throws if it fails. */
export function runNpm(args: readonly string[], cwd: string): void {
  const options: SpawnSyncOptions = { cwd, stdio: ["ignore", "ignore", "inherit"] };
  // On Windows npm is a batch file, which needs a shell, and Node does not quote for a shell.
  const { status, error } =
    process.platform === "win32"
      ? spawnSync(`npm ${args.map((arg) => `"${arg}"`).join(" ")}`, { ...options, shell: true })
      : spawnSync("npm", args, options);
  if (status === 0) return;
  throw error ?? new Error(`'npm ${args.join(" ")}' failed with exit code ${status}.`);
}
