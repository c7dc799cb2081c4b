// Fails a test file whose process outlives its tests. A failed test may leave a socket or a child
// process open, which would block the run. `--test-force-exit` would hide leaks in passing tests.
import { after, beforeEach } from "node:test";
import { isMainThread } from "node:worker_threads";

const GRACE_MS = 60_000;
// Captured before a test can mock them.
const { setTimeout, clearTimeout } = globalThis;

function fail() {
  console.error(`test: still open after the last test: ${process.getActiveResourcesInfo().join()}`);
  process.exit(1);
}

// Threads and forked processes of a test inherit this import.
if (isMainThread && process.argv[1]?.endsWith(".test.ts")) {
  let timer;
  after(() => (timer = setTimeout(fail, GRACE_MS).unref()));
  // A file can define more tests after a top-level await.
  beforeEach(() => clearTimeout(timer));
}
