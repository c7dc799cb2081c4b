// The expected orders were taken from the output of Kafka's tools.
import assert from "node:assert/strict";
import { test } from "node:test";
import { scalaOrder } from "./scala-order.ts";

test("sets of up to four names keep insertion order, and larger sets use Scala's hash order", () => {
  assert.deepEqual(scalaOrder(["d", "c", "b", "c", "a"]), ["d", "c", "b", "a"]);
  assert.equal(scalaOrder(["a", "b", "c", "d", "e", "f"]).join(""), "efabcd");
  const groups =
    "classic-empty classic-live kcat-group kjs-eos new-live nocommit-classic nocommit-consumer vc-group vc-group-c";
  assert.equal(
    scalaOrder(groups.split(" ")).join(" "),
    "kjs-eos vc-group-c kcat-group vc-group nocommit-classic classic-live classic-empty new-live nocommit-consumer",
  );
});
