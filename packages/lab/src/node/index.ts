// The parts of the lab that use processes and files. Like ./tools, this API is unstable.
export { agentProcesses, defaultProcessCount, portableExecArgv } from "./agent-processes.ts";
export { GcLog } from "./gc-log.ts";
export { observeProgram } from "./observe-program.ts";
export { cpuSecondsOf, memoryBytesOf } from "./process-usage.ts";
