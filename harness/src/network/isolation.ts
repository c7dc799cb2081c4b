import * as os from "node:os";
import { apacheKafka, command, type Prerequisite } from "../prerequisites.ts";
import { lastLines, run, RunningProcess, type RunOptions } from "../processes.ts";
import { newDirectory } from "../temp-directories.ts";

/** When the first process of a PID namespace exits, the kernel kills the others, even if frozen. */
const UNSHARE_FLAGS = ["--net", "--pid", "--fork", "--kill-child", "--mount-proc"];

const namespaces: Prerequisite = {
  async missing() {
    if (process.platform !== "linux") return "network namespaces need Linux";
    if (process.getuid?.() !== 0) return "only root can create network namespaces";

    const { code, stderr } = await run("unshare", [...UNSHARE_FLAGS, "true"]);
    return code === 0 ? undefined : `cannot create a namespace: ${lastLines(stderr, 1).trim()}`;
  },
};

/** Returns the reason why this machine cannot run a `NamespacedCluster`, if there is one. */
export async function networkFaultsMissing(): Promise<string | undefined> {
  const needs: readonly (readonly [Prerequisite, remedy: string])[] = [
    [namespaces, "Run it as root on Linux, or in a privileged container"],
    [command("nft"), "Install nftables"],
    [command("ip"), "Install iproute2"],
    [command("javac"), "Install a JDK, version 17 or later"],
    [apacheKafka, "Apache Kafka is downloaded with Maven"],
  ];

  for (const [need, remedy] of needs) {
    const reason = await need.missing();
    if (reason !== undefined) return `${reason}. ${remedy}.`;
  }
  return undefined;
}

/**
 * Runs a Node.js program in new network and PID namespaces, which have no route to anything else.
 * The kernel deletes its processes, links and packet filters when it exits or is killed.
 */
export function spawnIsolated(
  args: readonly string[],
  options: Pick<RunOptions, "onLine"> & { readonly limitMs: number },
): RunningProcess {
  const node = [process.execPath, ...process.execArgv, ...args];
  // A killed program cannot delete its temporary directories, so they are inside the caller's.
  const env = { TMPDIR: newDirectory("isolated") };
  return new RunningProcess("unshare", [...UNSHARE_FLAGS, ...node], { ...options, env });
}

/** Returns whether this process is the first of its PID namespace, and has no network yet. */
export function isIsolated(): boolean {
  return process.pid === 1 && Object.keys(os.networkInterfaces()).length === 0;
}
