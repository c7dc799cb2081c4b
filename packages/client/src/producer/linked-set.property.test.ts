import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { LinkedSet, type Linked } from "./linked-set.ts";

interface Item extends Linked<Item> {
  readonly id: number;
}

test("LinkedSet behaves like a Set, and a removed item keeps no links", async () => {
  const steps = fc.array(fc.tuple(fc.boolean(), fc.nat(4)), { size: "medium" });
  const property = fc.property(steps, (all) => {
    const items = [0, 1, 2, 3, 4].map((id): Item => ({ id, previous: undefined, next: undefined }));
    const [set, model] = [new LinkedSet<Item>(), new Set<number>()];
    for (const [adds, id] of all) {
      const item = items[id]!;
      if (adds) {
        set.add(item);
        model.add(id);
      } else {
        assert.equal(set.delete(item), model.delete(id));
        assert.deepEqual([item.previous, item.next], [undefined, undefined]);
      }
      const ids = set.toArray().map((each) => each.id);
      assert.deepEqual(ids, [...model]);
      assert.equal(set.isEmpty, model.size === 0);
    }
  });
  await fc.assert(property);
});
