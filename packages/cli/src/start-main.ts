// The entry point of the script that bin/run-compiled.mjs runs. It has only `naru start`.
import { runCommand, runProcess } from "./run-process.ts";
import { command } from "./command.ts";
import { startDeclaration } from "./start/start-options.ts";
import { start } from "./start/start.ts";

void runProcess((args, io) => runCommand(args, [command(startDeclaration, async () => start)], io));
