import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka } from "@naru/client";
import { kafkaTarget } from "@naru/harness/apache-kafka/server";
import { repository } from "@naru/harness/brokers/naru";
import type { Target } from "@naru/harness/brokers/target";
import { apacheKafka } from "@naru/harness/prerequisites";
import { outputWithoutWarnings } from "@naru/harness/warnings";
import { connect, products } from "../../../../examples/postgres-sink/src/sink.ts";
import { bothTargets, type Suite, type SuiteContext } from "../../runner/suite.ts";
import { postgres, startPostgres, type PostgresServer } from "../outbox/postgres-server.ts";
import { badChanges, ProductLedger, tombstone, upsert } from "./product-ledger.ts";
import { SinkDeployment } from "./sink-deployment.ts";

const example = path.join(repository, "examples/postgres-sink/src");
const EXAMPLE_OUTPUT =
  /^Products: \[{"id":"pot","cents":2500},{"id":"tea","cents":450}]\nDead letter for tea.*\n$/;
const LOAD = { recordCount: 25, intervalMs: 50 };

const settings = {
  "group.initial.rebalance.delay.ms": "0",
  "offsets.topic.num.partitions": "1",
};

/** Blocks the calls of the sink that `delay.application` names, while the test holds lock 1. */
const delayTrigger = `
  CREATE TABLE delay (application text, commit_count int DEFAULT 0);
  CREATE FUNCTION delay_call() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0 AS $$ BEGIN
    IF current_setting('application_name') IN (SELECT application FROM delay) THEN
      PERFORM pg_advisory_xact_lock_shared(1);
      UPDATE delay SET commit_count = commit_count + 1;
    END IF;
    RETURN NULL;
  END $$;
  CREATE TRIGGER delay BEFORE INSERT ON product_offsets EXECUTE FUNCTION delay_call()`;

interface Fixture {
  readonly server: PostgresServer;
  readonly pool: ReturnType<typeof connect>;
  readonly ledger: ProductLedger;
  readonly sinks: SinkDeployment;
}

/** Each step continues with the topic, the table and the sinks of the previous one. */
const steps: Readonly<Record<string, (fixture: Fixture) => Promise<void>>> = {
  "a backlog with constraint violations": readBacklog,
  "database restarts": restartDatabase,
  "a rolling deployment": (fixture) => underLoad(fixture, () => deploy(fixture)),
  "kill -9": (fixture) => underLoad(fixture, () => killAndReplace(fixture)),
  "a killed sink's write that commits after newer ones": commitLate,
  "a delete that waits for an uncommitted insert": deleteDuringInsert,
  "a locked row, which the other keys of its batch pass": passLockedRow,
};

export const postgresSink: Suite = {
  name: "postgres-sink",
  about: "examples/postgres-sink through bad rows, database restarts, a deployment and kill -9",
  targets: bothTargets,
  needs: [postgres, apacheKafka],
  limitMs: 600_000,
  checkLimitMs: 180_000,
  async run(context) {
    await using server = await startPostgres();

    await context.check("the example runs on PGlite and on PostgreSQL", async () => {
      const main = ["--conditions=@naru/source", path.join(example, "main.ts")];
      const runs = [main, [...main, server.url]].map((args) =>
        outputWithoutWarnings(process.execPath, args, { expected: /check constraint/ }),
      );
      for (const printed of await Promise.all(runs)) assert.match(printed, EXAMPLE_OUTPUT);
    });

    if (!context.isLong) context.note("--all adds: the same steps on Apache Kafka");
    for (const target of new Set([context.target, ...(context.isLong ? [kafkaTarget] : [])]))
      await runSteps(context, target, server);
  },
};

async function runSteps(
  { check, note }: SuiteContext,
  target: Target,
  server: PostgresServer,
): Promise<void> {
  await using broker = await target.start({ settings });
  await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
  await kafka.admin().createTopic({ name: products.name, numPartitions: 6 });

  const pool = connect(server.url)
    .removeAllListeners("error")
    .on("error", () => {});
  await using _pool = { [Symbol.asyncDispose]: () => pool.end() };
  const schema = fs.readFileSync(path.join(example, "schema.sql"), "utf8");
  await pool.query(`DROP SCHEMA public CASCADE; CREATE SCHEMA public; ${schema} ${delayTrigger}`);

  const ledger = new ProductLedger(kafka);
  const addresses = { url: server.url, bootstrap: broker.bootstrap };
  await using sinks = new SinkDeployment(kafka.admin(), addresses);

  let hasFailed = false;
  for (const [title, step] of Object.entries(steps)) {
    if (hasFailed) break;
    hasFailed = true;
    await check(`${target.name}: the table and dead letters are exact after ${title}`, async () => {
      await step({ server, pool, ledger, sinks });
      await sinks.untilCommitted(ledger.sentCount);
      note(await ledger.audit(pool));
      hasFailed = false;
    });
  }
}

async function readBacklog({ ledger, sinks }: Fixture): Promise<void> {
  // Random characters, because PostgreSQL compresses an index entry before it checks the size.
  const longKey = Array.from({ length: 200 }, () => crypto.randomUUID()).join("");
  const deepArray = "[".repeat(100_000) + "]".repeat(100_000);
  await ledger.send([
    upsert("bad last", 1),
    ...badChanges("bad last"),
    ...badChanges("bad first"),
    upsert("bad first", 2),
    upsert("deleted", 3),
    tombstone("deleted"),
    ...badChanges("deleted"),
    tombstone("restored"),
    upsert("restored", 4),
    { ...upsert(null, 5), isBad: true },
    { ...upsert(longKey, 6), isBad: true },
    { key: "deep", value: `{"name":${deepArray},"cents":7}`, isBad: true },
  ]);
  await ledger.sendRandom(3_000);
  await Promise.all([sinks.start("old-a"), sinks.start("old-b")]);
}

async function restartDatabase(fixture: Fixture): Promise<void> {
  const { server, ledger, sinks } = fixture;

  // The first shutdown ends idle connections, and the second interrupts a call.
  await server.stop();
  await ledger.sendRandom(500);
  await sinks.until("a refused connection", () => sinks.output.includes("ECONNREFUSED"));
  await server.start();
  await sinks.untilCommitted(ledger.sentCount);

  await underLoad(fixture, async () => {
    using _delay = await delayCalls(fixture, "old-a");
    await untilCallIsBlocked(fixture, "advisory");
    await server.stop();
    await server.start();
  });
}

async function deploy({ sinks }: Fixture): Promise<void> {
  for (const id of ["a", "b"]) {
    await sinks.start(`static-${id}-1`);
    await sinks.stop(`old-${id}`);
  }
}

async function killAndReplace({ ledger, sinks }: Fixture): Promise<void> {
  for (const id of ["a", "b"]) {
    await sinks.untilCommitted(ledger.sentCount + 1);
    // The sinks commit every second, so half a second later there are records to replay.
    await sleep(500);
    await sinks.kill(`static-${id}-1`);
    await sinks.start(`static-${id}-2`);
  }
}

/** PostgreSQL completes a statement that it has received, even if the client has been killed. */
async function commitLate(fixture: Fixture): Promise<void> {
  const { pool, ledger, sinks } = fixture;
  const keys = Array.from({ length: 120 }, (_, index) => `late-${index}`);
  // The late write would restore a deleted row, delete a restored one, or overwrite a newer one.
  const older = keys.map((key, index) => (index % 3 === 0 ? tombstone(key) : upsert(key, 1)));
  const newer = keys.map((key, index) => (index % 3 === 1 ? tombstone(key) : upsert(key, 2)));

  {
    using _delay = await delayCalls(fixture, "static-a-2");
    await ledger.send(older);
    await untilCallIsBlocked(fixture, "advisory");
    await sinks.kill("static-a-2");

    await ledger.send(newer);
    await sinks.start("static-a-3");
    await sinks.untilCommitted(ledger.sentCount);
  }

  await sinks.until("the late commit", async () => {
    const { rowCount } = await pool.query(`SELECT FROM delay WHERE commit_count > 0
      AND application NOT IN (SELECT application_name FROM pg_stat_activity)`);
    return rowCount === 1;
  });
}

/** The test's transaction acts as a former owner, which commits while the delete waits. */
async function deleteDuringInsert({ pool, ledger, sinks }: Fixture): Promise<void> {
  const [position] = await ledger.send([upsert("raced", 1)]);
  await sinks.untilCommitted(ledger.sentCount);
  await pool.query("DELETE FROM products WHERE id = 'raced'");
  await pool.query("DELETE FROM product_offsets WHERE id = 'raced'");

  const client = await pool.connect();
  using _client = { [Symbol.dispose]: () => client.release(true) };
  const { partition, offset } = position!;
  const value = { name: "raced", cents: 1 };
  const change = { id: "raced", kafka_partition: partition, kafka_offset: offset, value };
  await client.query("BEGIN");
  await client.query("CALL apply_product_changes($1)", [JSON.stringify([change])]);

  await ledger.send([tombstone("raced")]);
  await untilCallIsBlocked({ pool, sinks }, "transactionid");
  await client.query("COMMIT");
}

async function passLockedRow({ pool, ledger, sinks }: Fixture): Promise<void> {
  await ledger.send([upsert("locked", 1)]);
  await sinks.untilCommitted(ledger.sentCount);

  const client = await pool.connect();
  using _client = { [Symbol.dispose]: () => client.release(true) };
  await client.query("BEGIN; SELECT FROM products WHERE id = 'locked' FOR UPDATE");

  const others = Array.from({ length: 30 }, (_, index) => upsert(`passing-${index}`, 1));
  await ledger.send([upsert("locked", 2), ...others]);
  await sinks.until("the other keys", async () => {
    const { rowCount } = await pool.query("SELECT FROM products WHERE id LIKE 'passing-%'");
    return rowCount === others.length;
  });
}

/** Sends records at a steady rate while `fault` runs. */
async function underLoad({ ledger }: Fixture, fault: () => Promise<void>): Promise<void> {
  const stop = new AbortController();
  const load = async (): Promise<void> => {
    while (!stop.signal.aborted) {
      await ledger.sendRandom(LOAD.recordCount);
      await sleep(LOAD.intervalMs);
    }
  };
  await Promise.all([load(), fault().finally(() => stop.abort())]);
}

/** Blocks a sink's calls inside PostgreSQL, until the result is disposed of or the server stops. */
async function delayCalls({ pool }: Fixture, name: string): Promise<Disposable> {
  const client = (await pool.connect()).on("error", () => {});
  await client.query("SELECT pg_advisory_lock(1); DELETE FROM delay");
  await client.query("INSERT INTO delay VALUES ($1)", [name]);
  return { [Symbol.dispose]: () => client.release(true) };
}

function untilCallIsBlocked(
  { pool, sinks }: Pick<Fixture, "pool" | "sinks">,
  lockType: "advisory" | "transactionid",
): Promise<void> {
  const waiting = "SELECT FROM pg_locks WHERE NOT granted AND locktype = $1";
  return sinks.until(
    "a blocked call",
    async () => (await pool.query(waiting, [lockType])).rows.length > 0,
  );
}
