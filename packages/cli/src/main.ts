// The entry point of the naru command. Each command's modules are imported on demand.
import { runCommand, runProcess } from "./run-process.ts";
import { kafkaTools } from "./kafka-tools/tool-table.ts";

void runProcess(async (args, io) => {
  const [first = "", ...rest] = args;
  const name = first.replace(/\.sh$/, "");
  if (!Object.hasOwn(kafkaTools, name)) {
    return runCommand(args, (await import("./commands.ts")).commands, io);
  }
  const { processServices } = await import("./process-services.ts");
  const tool = await kafkaTools[name as keyof typeof kafkaTools]();
  return tool(rest, await processServices(), io);
});
