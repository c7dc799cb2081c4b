import { describe, test } from "node:test";
import { scenarios } from "./journal-crash.fixture.ts";
import { crashAtEveryCall } from "./journal.fixture.ts";

describe("a power loss at any disk call loses no acknowledged record and restores no removed one", () => {
  for (const [name, [script, options]] of scenarios)
    test(name, () => crashAtEveryCall(script, options));
});
