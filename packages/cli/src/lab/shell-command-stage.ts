import { spawn } from "node:child_process";
import { once } from "node:events";
import type { FailingCluster, FailureStage, LabCluster } from "@naru/lab/tools";
import { clientMachine } from "@naru/testing/tools";

const COMMAND_TIMEOUT_MS = 120_000;
const STDERR = 2;

/** Shell commands that inject failures. `{id}` is replaced with the broker's node ID. */
export interface FailureFlags {
  readonly kill?: string | undefined;
  readonly stop?: string | undefined;
  readonly start?: string | undefined;
  readonly failures?: number | undefined;
}

/** Creates a stage that injects real failures, sequentially on the same cluster. */
export function realStage(
  cluster: FailingCluster,
  impossible: FailureStage["impossible"] = {},
): FailureStage {
  return {
    isSimulated: false,
    impossible: {
      ...impossible,
      "power cut": "the lab cannot cut power to real brokers, and kill -9 preserves the page cache",
    },
    async run({ brokerSettings }, program) {
      await cluster.own?.configure(brokerSettings);
      return program(cluster);
    },
  };
}

/** Creates a stage that injects failures into the user's cluster with the user's commands. */
export function shellCommandStage(cluster: LabCluster, flags: FailureFlags): FailureStage {
  const { kill = "", start = "", stop = kill } = flags;
  const failingCluster: FailingCluster = {
    ...cluster,
    kill: (id) => runCommand(kill, id),
    stop: (id) => runCommand(stop, id),
    start: (id) => runCommand(start, id),
    clientMachine: () => clientMachine(cluster.runtime),
  };

  if (kill + start + stop === "") {
    const reason = "on your own cluster, this test requires --kill and --start";
    const consumer =
      flags.failures === undefined
        ? { "consumer killed": "on your own cluster, this test requires --kill or --failures 1" }
        : {};
    return realStage(failingCluster, {
      "leader killed": reason,
      "one broker left": reason,
      ...consumer,
    });
  }
  for (const [flag, command] of Object.entries({ kill, start, stop })) {
    if (command.includes("{id}")) continue;
    throw new Error(
      `--${flag}: found '${command}', expected a command with {id}, as in 'docker ${flag} kafka-{id}'.`,
    );
  }

  return realStage(failingCluster);
}

async function runCommand(template: string, brokerId: number): Promise<void> {
  const command = template.replaceAll("{id}", String(brokerId));
  // It is detached so that Ctrl-C reaches neither the command nor a broker that it leaves running.
  const child = spawn(command, {
    shell: true,
    detached: true,
    stdio: ["ignore", "ignore", STDERR],
    timeout: COMMAND_TIMEOUT_MS,
  });
  const [code, signal] = await once(child, "exit");
  if (code !== 0)
    throw new Error(
      `'${command}' exited with ${signal ?? code}, expected 0. Check that broker ${brokerId} is running.`,
    );
}
