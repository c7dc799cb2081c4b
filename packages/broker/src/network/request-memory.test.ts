import assert from "node:assert/strict";
import { test } from "node:test";

import { RequestMemory, type MemoryOwner } from "./request-memory.ts";

class Owner implements MemoryOwner {
  freed = 0;
  onMemoryFreed(): void {
    this.freed += 1;
  }
}

test("above the limit, only one connection may read, and the others wait until it finishes", () => {
  const memory = new RequestMemory(1_024);
  const [a, b, c] = [new Owner(), new Owner(), new Owner()];
  const buffer = memory.take(4_096);
  assert.equal(memory.mayReceive(a), true, "the first may finish its frame");
  assert.equal(memory.mayReceive(b), false);
  assert.equal(memory.mayReceive(c), false);
  assert.equal(memory.mayReceive(a), true);

  memory.removeOwner(a);
  assert.equal(b.freed, 1, "still above the limit, so only the next one resumes");
  assert.equal(c.freed, 0);

  memory.release(buffer);
  memory.removeOwner(b);
  assert.equal(c.freed, 1);
});

test("without a limit, a connection may always read", () => {
  const memory = new RequestMemory(-1);
  memory.take(1_000_000);
  assert.equal(memory.mayReceive(new Owner()), true);
});

test("a released buffer is reused", () => {
  const memory = new RequestMemory(-1);
  const buffer = memory.take(5_000);
  assert.equal(buffer.length, 8_192);
  memory.release(buffer);
  assert.equal(memory.heldBytes, 0);
  assert.equal(memory.take(6_000), buffer);
});
