// The search form, its results and the broker must agree, also when a request fails.
import assert from "node:assert/strict";
import type { Kafka } from "@naru/client";
import type { Visitor } from "./console-browser.ts";

const topic = "stock";
const RECORD_COUNT = 120;
const TOMBSTONE_OFFSET = 7;

export const searchScenarios = {
  "the search form describes its results after a select changes or a link opens": followForm,
  "a failed search does not report an empty result, and a failed page can be repeated": failSearch,
};

async function followForm(visitor: Visitor, kafka: Kafka): Promise<void> {
  await kafka.admin().createTopic({ name: topic, numPartitions: 1 });
  await kafka.producer().send(
    Array.from({ length: RECORD_COUNT }, (_, offset) => ({
      topic,
      key: `item-${offset}.`,
      value: offset === TOMBSTONE_OFFSET ? null : '{"count":1}',
    })),
  );
  const [filter, offset] = [
    visitor.find("searchbox", "Search"),
    visitor.find("spinbutton", "Offset"),
  ];

  await visitor.open(`topics/${topic}`);
  await filter.fill("item-42.");
  await visitor.choose("From", "An offset");
  await expectOffsets(visitor, [42]);

  await offset.fill("43");
  await visitor.choose("Value format", "Text");
  await visitor.waitForText("No records were found.");

  await filter.fill("never submitted");
  await visitor.open(`topics/${topic}?from=offset&at=118`);
  await expectOffsets(visitor, [118, 119]);
  assert.deepEqual([await filter.inputValue(), await offset.inputValue()], ["", "118"]);

  await visitor.open(`topics/${topic}?mode=cel`);
  await visitor.waitForText(/^Shown: 50$/);
  await visitor.search("record.value == null");
  await expectOffsets(visitor, [TOMBSTONE_OFFSET]);
}

async function failSearch(visitor: Visitor): Promise<void> {
  const { page } = visitor;
  await page.route("**/api/records", (route) => route.abort(), { times: 1 });
  await visitor.open(`topics/${topic}?from=oldest`);
  await visitor.waitForText("Failed. Shown: 0");
  assert.equal(await page.getByText("No records were found.").count(), 0);
  await visitor.press("button", "Search");
  await visitor.waitForText(/^Shown: 50$/);

  // The response ends after the page's records, without its last line.
  await page.route(
    "**/api/records",
    async (route) =>
      route.fulfill({ body: (await (await route.fetch()).text()).replace(/.*\n$/, "") }),
    { times: 1 },
  );
  await visitor.press("button", "Show more");
  await visitor.waitForText("Failed. Shown: 100");
  await visitor.press("button", "Show more");
  await expectOffsets(
    visitor,
    Array.from({ length: 100 }, (_, offset) => offset),
  );
}

/** Ends the session from outside the page, as another tab does. */
export async function logOutDuringSearch(
  visitor: Visitor,
  kafka: Kafka,
  token: string,
): Promise<void> {
  const { page } = visitor;
  // The page's session poll would otherwise close the search from the browser's side.
  const resumePolls = Promise.withResolvers<void>();
  await page.route("**/api/session?", (route) => resumePolls.promise.then(() => route.continue()));
  const searching = page.waitForRequest("**/api/records");
  await visitor.open(`topics/${topic}?from=live`);
  await visitor.waitForText("Listening");

  const search = await searching;
  const origin = new URL(search.url()).origin;
  const headers = { ...search.headers(), origin };
  assert.ok((await fetch(`${origin}/api/logOut`, { method: "POST", headers, body: "{}" })).ok);
  await kafka.producer().send({ topic, value: "after the logout" });
  await visitor.waitForText("Failed. Shown: 0");

  resumePolls.resolve();
  await visitor.logIn(token);
  await visitor.waitForText("Connected");
}

/** Waits for a completed search, and checks that it lists these offsets. */
async function expectOffsets(visitor: Visitor, offsets: readonly number[]): Promise<void> {
  await visitor.find("link", `Partition 0, offset ${offsets[0]}`).waitFor();
  await visitor.waitForText(new RegExp(`^Shown: ${offsets.length}$`));
  assert.deepEqual((await visitor.page.locator(".whole-row").allInnerTexts()).map(Number), offsets);
}
