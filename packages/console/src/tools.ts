// Internal exports for the `naru console` command.
export { registryProblemsOf, startConsole } from "./start-console.ts";
