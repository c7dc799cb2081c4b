import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { SortedMap } from "../metadata/sorted-map.ts";
import { TopicsImage } from "../metadata/topics-image.ts";
import { collidingTopic, topicIgnoringCase } from "./topic-names.ts";

function topicsNamed(names: readonly string[]): TopicsImage {
  let topics = TopicsImage.none;
  for (const name of names) {
    topics = topics.with({ name, id: name, partitions: SortedMap.empty(), unknownTags: [] });
  }
  return topics;
}

test("the search for a colliding topic name returns the same topic as a linear scan", async () => {
  const anyName = fc.string({
    unit: fc.constantFrom("a", "A", ".", "_"),
    minLength: 1,
    maxLength: 4,
  });
  const property = fc.property(anyName, fc.array(anyName, { minLength: 40 }), (name, all) => {
    const others = all.filter((other) => other !== name).toSorted();
    const topics = topicsNamed(others);
    const find = (normalize: (text: string) => string): string | undefined =>
      others.find((other) => normalize(other) === normalize(name));
    assert.equal(
      collidingTopic(name, topics),
      find((text) => text.replaceAll(".", "_")),
    );
    assert.equal(
      topicIgnoringCase(name, topics),
      find((text) => text.toLowerCase()),
    );
  });
  await fc.assert(property, { numRuns: 300 });
});

test("the search for a collision does not visit all topics with the same prefix", () => {
  const topics = topicsNamed(Array.from({ length: 1_000 }, (_, index) => `tenant.${index}.orders`));
  let visitCount = 0;
  const counted = {
    *from(name: string) {
      for (const topic of topics.from(name)) {
        visitCount += 1;
        yield topic;
      }
    },
  };
  assert.equal(collidingTopic("tenant_999.orders", counted), "tenant.999.orders");
  assert.equal(topicIgnoringCase("Tenant.999.orders", counted), "tenant.999.orders");
  assert.ok(visitCount < 50, `${visitCount} topics`);
});
