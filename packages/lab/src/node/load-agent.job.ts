// Entry point of a load process. Its argument is the wall-clock time at which `systemMs` was 0.
import { performance } from "node:perf_hooks";
import { messageOf } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import { LocalAgent } from "../load/local-agent.ts";
import { systemMs, type AgentRequest, type AgentResponse } from "./agent-messages.ts";

const originMs = Number(process.argv[2]);
const agent = new LocalAgent({
  runtime: nodeRuntime(),
  nowMs: () => originMs + systemMs(),
  usage: () => {
    const { user, system } = process.cpuUsage();
    return { cpuSeconds: (user + system) / 1e6, idleMs: performance.eventLoopUtilization().idle };
  },
});

process.on("message", ({ id, method, input }: AgentRequest) => {
  agent[method](input as never).then(
    (output) => respond({ id, output }),
    (error: unknown) => respond({ id, error: messageOf(error) }),
  );
});
// Exits with the parent, so that no load keeps running if the lab is killed.
process.on("disconnect", () => process.exit());

function respond(response: AgentResponse): void {
  process.send?.(response, () => {});
}
