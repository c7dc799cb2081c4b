import type { LoadAgent } from "../load/load-agent.ts";

/** A call of an agent's method, on its way to the agent's process. */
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

/** The system's monotonic clock, which is the same in all processes of a machine. */
export function systemMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
