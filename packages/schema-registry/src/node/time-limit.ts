import { createContext, Script } from "node:vm";

const script = new Script("work()");
let context: { work?: () => unknown } | undefined;

/**
 * Runs synchronous code, and returns undefined if the timeout interrupts it. This also interrupts a
 * regular expression that backtracks. The code must not modify shared state.
 */
export function withTimeLimit<T>(timeoutMs: number, work: () => T): T | undefined {
  context ??= createContext();
  context.work = work;
  try {
    return script.runInContext(context, { timeout: timeoutMs, displayErrors: false }) as T;
  } catch (error) {
    if ((error as { code?: string }).code === "ERR_SCRIPT_EXECUTION_TIMEOUT") return undefined;
    throw error;
  } finally {
    delete context.work;
  }
}
