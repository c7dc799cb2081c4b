import assert from "node:assert/strict";
import { test } from "node:test";
import { forwardedHost } from "./added-loopback.ts";

test("a client of the added socket is forwarded as 127.0.0.1 only if an ACL names that host", () => {
  const hostWith = (host: string, isOnAddedLoopback = true): string =>
    forwardedHost(
      { clientHost: "::1", isOnAddedLoopback },
      { records: () => [{ record: { host } } as never] },
    );

  assert.deepEqual([hostWith("127.0.0.1"), hostWith("127.0.0.0/8")], ["127.0.0.1", "127.0.0.1"]);
  assert.deepEqual(
    [hostWith("*"), hostWith("0:0:0:0:0:0:0:1"), hostWith("127.0.0.1", false)],
    ["::1", "::1", "::1"],
  );
});
