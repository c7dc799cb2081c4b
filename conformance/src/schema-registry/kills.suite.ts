import assert from "node:assert/strict";
import { seedOfRun } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { until } from "@naru/harness/waiting";
import { RestClient } from "@naru/schema-registry/tools";
import { bothTargets, type Suite, type SuiteContext } from "../runner/suite.ts";
import { startRegistryProcess } from "./registry-process.ts";

const WRITER_COUNT = 6;
const SUBJECT_COUNT = 20;
const STORE_TIMED_OUT = 50002;
const LIMIT_MS = 240_000;
const PROGRESS_LIMIT_MS = 120_000;

interface RegisteredSchema {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  readonly schema: string;
}

/** Kills two registries in turn while both register schemas under the same subjects. */
export const schemaRegistryKills: Suite = {
  name: "schema-registry-kills",
  about: "two schema registries under concurrent registration and kill -9",
  targets: bothTargets,
  needs: [],
  limitMs: LIMIT_MS,
  checkLimitMs: LIMIT_MS,
  run: (context) =>
    context.check("no acknowledged schema is lost, and no id is reused", () =>
      registerAndKill(context),
    ),
};

async function registerAndKill({ target, note, isLong }: SuiteContext): Promise<void> {
  await using broker = await target.start();
  await using processes = new AsyncDisposableStack();
  const start = async () => processes.use(await startRegistryProcess(broker.bootstrap));
  const random = new SeededRandom(seedOfRun());
  const instances = [start(), start()];
  const clientOf = async (index: number) =>
    new RestClient({ url: (await instances[index % 2]!).url, maxRetries: 0 });
  const acknowledged: RegisteredSchema[] = [];
  const rejections: string[] = [];
  const counts = [0, 0];
  const stop = new AbortController();
  processes.defer(() => stop.abort());

  const writers = Array.from({ length: WRITER_COUNT }, async (_, writer) => {
    for (let index = 0; !stop.signal.aborted; index += 1) {
      const subject = `s${random.below(SUBJECT_COUNT)}`;
      const schema = JSON.stringify({ type: "int", writer, index });
      const client = await clientOf(writer);
      const response = await client
        .request<RegisteredSchema>("POST", `/subjects/${subject}/versions`, { schema })
        .catch((error: Error & { errorCode?: number }) => {
          // A write may lose its connection or time out, but being fenced must not fail it.
          if (![undefined, STORE_TIMED_OUT].includes(error.errorCode))
            rejections.push(error.message);
        });
      if (response === undefined) continue;
      acknowledged.push({ ...response, subject, schema });
      counts[writer % 2]! += 1;
    }
  });
  const killCount = isLong ? 30 : 8;
  for (let round = 0; round < killCount; round += 1) {
    await Promise.all(instances);
    const goals = counts.map((count) => count + random.between(1, 20));
    await until(
      "both instances register schemas",
      PROGRESS_LIMIT_MS,
      () => goals.every((goal, index) => counts[index]! >= goal) || undefined,
    );
    const victim = random.below(2);
    instances[victim] = instances[victim]!.then((each) => each[Symbol.asyncDispose]()).then(start);
  }
  stop.abort();
  await Promise.all(writers);

  assert.deepEqual(rejections, []);
  assert.equal(new Set(acknowledged.map(({ id }) => id)).size, acknowledged.length);
  for (const { url } of await Promise.all([...instances, start()])) {
    const stored = await allVersions(new RestClient({ url }));
    const byId = new Map(stored.map((each) => [each.id, each]));
    assert.equal(byId.size, stored.length);
    for (const each of acknowledged) assert.deepEqual(byId.get(each.id), each);
  }
  note(`${counts.join(" + ")} acknowledged registrations, ${killCount} kills`);
}

async function allVersions(client: RestClient): Promise<RegisteredSchema[]> {
  const versions: RegisteredSchema[] = [];
  for (;;) {
    const page = await client.request<RegisteredSchema[]>(
      "GET",
      `/schemas?offset=${versions.length}`,
    );
    if (page.length === 0) return versions;
    versions.push(...page);
  }
}
