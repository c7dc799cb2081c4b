export {
  /** @deprecated Internal to Naru, and exported by mistake. */
  registryProblemsOf,
  startConsole,
} from "./start-console.ts";
export type { ConsoleOptions, RunningConsole } from "./start-console.ts";
