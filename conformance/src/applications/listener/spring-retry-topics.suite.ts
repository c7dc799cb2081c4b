import assert from "node:assert/strict";
import { seedOfRun } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { bothTargets, type Suite } from "../../runner/suite.ts";
import { namesOf, randomSettings, springNamesOf } from "./retry-topic-names.ts";
import { SharedEmails } from "./shared-emails.ts";
import { springBootVersions, springKafka } from "./spring-kafka.ts";

const SETTING_COUNT = 1_000;

/** Tests that Naru's and Spring's listeners can share retry topics and dead-letter topics. */
export const springRetryTopics: Suite = {
  name: "spring-retry-topics",
  about: "retry topics and dead letters are shared with Spring's listeners, names and all",
  targets: bothTargets,
  needs: [springKafka],
  async run({ target, directory, check, note }) {
    const seed = seedOfRun();
    note(`seed ${seed}`);
    for (const version of springBootVersions) {
      await check(
        `retry topic names match Spring Boot ${version} for ${SETTING_COUNT} random settings`,
        async () => {
          const random = new SeededRandom(seed);
          const settings = Array.from({ length: SETTING_COUNT }, () =>
            randomSettings(random, version === 3),
          );
          const expected = await springNamesOf(version, settings);
          for (const [index, each] of settings.entries()) {
            assert.equal(namesOf(each), expected[index], JSON.stringify(each));
          }
        },
      );
    }
    await using broker = await target.start();
    const shared: { emails?: SharedEmails } = {};
    await check("two Spring applications and a Naru listener share every group", async () => {
      shared.emails = await SharedEmails.start(broker.bootstrap, directory);
    });
    await using emails = shared.emails;
    if (emails === undefined) return;
    await check("each of 600 emails succeeds, or is dead-lettered after five attempts", () =>
      emails.send(),
    );
    await check("each application retries records that failed in another application", () => {
      assert.equal(emails.crossRetryingApps().size, 3);
    });
    await check("the dead letters of every application can be redriven", () => emails.redrive());
  },
};
