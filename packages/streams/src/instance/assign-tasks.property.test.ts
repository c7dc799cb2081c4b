import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { assignTasks } from "./assign-tasks.ts";

test("tasks are balanced, and the second rebalance revokes none", () => {
  // For each task of each sub-topology: the member that owns it, and one that has its state.
  const subTopologies = fc.array(fc.array(fc.tuple(fc.nat(5), fc.nat(5))), { maxLength: 4 });
  fc.assert(
    fc.property(subTopologies, fc.integer({ min: 1, max: 5 }), (given, length) => {
      const tasks = given.flatMap((each, sub) =>
        each.map((holders, partition) => ({ id: `${sub}_${partition}`, holders })),
      );
      const held = (member: number, how: number): Set<string> =>
        new Set(tasks.filter(({ holders }) => holders[how] === member).map(({ id }) => id));
      const members = Array.from({ length }, (_, index) => ({
        owned: held(index, 0),
        stored: held(index, 1),
      }));
      const ids = tasks.map(({ id }) => id);
      const first = assignTasks(ids, members);
      assert.equal(first.size, ids.length);
      for (const prefix of ["", ...given.keys()]) {
        const counts = members.map(
          (member) =>
            ids.filter((id) => id.startsWith(String(prefix)) && first.get(id) === member).length,
        );
        assert.ok(Math.max(...counts) - Math.min(...counts) <= 1);
      }
      for (const member of members)
        member.owned = new Set([...member.owned].filter((id) => first.get(id) === member));
      const second = assignTasks(ids, members);
      for (const member of members)
        for (const id of member.owned) assert.equal(second.get(id), member);
    }),
  );
});

test("an unowned task is assigned to the member that has its state on disk", () => {
  const members = ["0_1", "0_0"].map((id) => ({ owned: new Set<string>(), stored: new Set([id]) }));
  assert.equal(assignTasks(["0_0", "0_1"], members).get("0_0"), members[1]);
});
