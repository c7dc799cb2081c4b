import { mock, test } from "node:test";

mock.timers.enable();
const { default: run } = await import("./service.cjs");

test("listeners process a record", () => run());
