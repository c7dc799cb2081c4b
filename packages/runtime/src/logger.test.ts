import assert from "node:assert/strict";
import { test } from "node:test";
import { componentLogger, silentLogger, type LogLevel } from "./logger.ts";

test("a logger whose type is declared as pino's is accepted", () => {
  type Pino<Custom extends string> = Record<Custom | LogLevel, (message: string) => void> & {
    level: string;
  };
  const pino = <Custom extends string = never>(): Pino<Custom> =>
    ({ ...silentLogger, level: "trace" }) as Pino<Custom>;

  assert.equal(componentLogger(pino(), "log").level, "trace");
});
