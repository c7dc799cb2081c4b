import type { LoadAgent } from "../load/load-agent.ts";

/** A method call that is sent to an agent process over IPC. */
export interface AgentRequest {
  readonly id: number;
  readonly method: keyof LoadAgent;
  readonly input: unknown;
}

export interface AgentResponse {
  readonly id: number;
  readonly output?: unknown;
  readonly error?: string;
}

/** Reads the system's monotonic clock, which all processes on a machine share. */
export function systemMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
