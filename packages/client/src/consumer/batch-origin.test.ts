import assert from "node:assert/strict";
import { test } from "node:test";
import { originOf } from "./batch-origin.ts";

test("a batch commits with the current generation, or with its own once the member is fenced", () => {
  const membership = {
    metadata: { memberId: "m", generationId: 3 },
  };
  const origin = originOf({} as never, membership as never, {} as never);

  membership.metadata = { memberId: "m", generationId: 4 };
  assert.deepEqual(origin.groupMetadata(), { memberId: "m", generationId: 4 });

  membership.metadata = { memberId: "", generationId: -1 };
  assert.deepEqual(origin.groupMetadata(), { memberId: "m", generationId: 3 });
});
