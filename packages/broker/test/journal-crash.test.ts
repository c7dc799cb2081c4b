import { describe, test } from "node:test";
import { sample } from "@naru/harness/test-size";
import { scenarios } from "./journal-crash.fixture.ts";
import { crashAtEveryCall } from "./journal.fixture.ts";

describe("a power loss at any disk call loses no acknowledged record and restores no removed one", () => {
  for (const [name, [script, options]] of sample([...scenarios], 4))
    test(name, () => crashAtEveryCall(script, options));
});
