// The parts of the lab that need processes and files. Like ./tools, it may change with any version.
export { agentProcesses, defaultProcessCount, portableExecArgv } from "./agent-processes.ts";
export { GcLog } from "./gc-log.ts";
export { observeProgram } from "./observe-program.ts";
export { cpuSecondsOf, memoryBytesOf } from "./process-usage.ts";
