// `naru start` without the other commands: the entry of the script that bin/run-compiled.mjs runs.
import { runCommand, runProcess } from "./run-process.ts";
import { command } from "./command.ts";
import { startDeclaration } from "./start/start-options.ts";
import { start } from "./start/start.ts";

void runProcess((words, io) =>
  runCommand(words, [command(startDeclaration, async () => start)], io),
);
