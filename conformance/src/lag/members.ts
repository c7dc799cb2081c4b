/**
 * Starts and stops the consumers of the staged situations. Each client library has one process,
 * which reads JSON lines: a `StartCommand`, or `{ "id": ..., "stop": true }`.
 */
import * as path from "node:path";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import { RunningProcess } from "@naru/harness/processes";
import { pythonCommand } from "../runner/toolchains.ts";

export const clients = ["java", "librdkafka", "kafkajs"] as const;
export type Client = (typeof clients)[number];

/** How a member differs from a fast consumer with its client's default settings. */
export interface Behaviour {
  /** librdkafka also takes several topics, separated by commas. */
  readonly topic?: string;
  readonly handlerMs?: number;
  /** What the handler does with a bad record. Default: processes it. KafkaJS throws to `retry`. */
  readonly onBad?: "hang" | "crash" | "retry";
  /** Disables automatic commits, and commits each record's offset plus this number. */
  readonly commitPlus?: 0 | 1;
  /** Assigns all partitions without joining the group, as Flink does. Java only. */
  readonly assigns?: boolean;
  /** The delay before a crashed member restarts. KafkaJS uses its own. */
  readonly restartMs?: number;
  readonly config?: Readonly<Record<string, string>>;
}

export interface StartCommand extends Behaviour {
  readonly id: string;
  readonly topic: string;
  /** How long the handler takes to fail on a bad record. */
  readonly badMs: number;
  readonly config: Readonly<Record<string, string>>;
}

const programs = path.join(import.meta.dirname, "../../programs/lag-members");

/** Starts a client's process, and resolves when it accepts commands. */
export async function startClient(client: Client): Promise<RunningProcess> {
  const [command, ...args] = {
    java: ["java", ...javaArgs([path.join(programs, "LagMembers.java")], { logLevel: "ERROR" })],
    librdkafka: [pythonCommand, path.join(programs, "lag_members.py")],
    kafkajs: [process.execPath, path.join(import.meta.dirname, "kafkajs-members.ts")],
  }[client];

  const running = new RunningProcess(command!, args);
  await running.line(0);
  return running;
}

/** Starts a member in a client's process. Returns a function that stops the member. */
export function startMember(
  running: RunningProcess,
  member: Behaviour & Pick<StartCommand, "id" | "topic">,
): () => void {
  const command: StartCommand = {
    handlerMs: 5,
    restartMs: 10_000,
    badMs: member.onBad === "hang" ? 86_400_000 : 1_000,
    ...member,
    config: {
      ...(member.commitPlus !== undefined && { "enable.auto.commit": "false" }),
      ...member.config,
    },
  };
  running.write(`${JSON.stringify(command)}\n`);
  return () => running.write(`${JSON.stringify({ id: member.id, stop: true })}\n`);
}
