import assert from "node:assert/strict";
import { test } from "node:test";
import { pairs } from "../cleaner/cleaner.fixture.ts";
import { LogRig } from "../log.fixture.ts";

test("max.decompressed.message.bytes limits each record of a compressed batch", async () => {
  const rig = await LogRig.open({ config: { maxDecompressedMessageBytes: 1_000 } });
  const append = (compression: "gzip" | "none", ...sizes: number[]) =>
    rig.append(
      pairs(
        sizes.map((size) => [null, "x".repeat(size)]),
        { compression },
      ),
    );
  // A record with a value of 993 bytes has a body of 1000 bytes.
  assert.equal((await append("gzip", 993, 993)).error, "NONE");
  assert.partialDeepStrictEqual(await append("gzip", 993, 994), {
    error: "INVALID_RECORD",
    message: "Invalid record size: 1001 exceeds the configured maximum record size of 1000.",
  });
  assert.equal((await append("none", 994)).error, "NONE");
});
