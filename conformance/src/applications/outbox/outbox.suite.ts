import assert from "node:assert/strict";
import * as path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { RunningProcess } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { outputWithoutWarnings } from "@naru/harness/warnings";
import {
  connect,
  type Database,
  type Transaction,
} from "../../../../examples/postgres-outbox/src/database.ts";
import { applyOnce, inboxTable } from "../../../../examples/postgres-outbox/src/inbox.ts";
import {
  addEvent,
  outboxTable,
  type OutboxEvent,
} from "../../../../examples/postgres-outbox/src/outbox.ts";
import { startRelay } from "../../../../examples/postgres-outbox/src/relay.ts";
import type { Suite } from "../../runner/suite.ts";
import { append, audit, ledgerTables, writeConcurrently, type Audit } from "./ledger.ts";
import { postgres, startPostgres } from "./postgres-server.ts";

const WAIT_MS = 30_000;
const CLEAN_AUDIT: Audit = { lost: 0, repeated: 0, uncommitted: 0, reordered: 0 };

interface Fixture {
  readonly database: Database;
  readonly kafka: Kafka;
  readonly spawnRelay: () => RunningProcess;
}

export const postgresOutbox: Suite = {
  name: "postgres-outbox",
  about: "examples/postgres-outbox on PostgreSQL, with concurrent writers and killed relays",
  targets: ["naru"],
  needs: [postgres],
  checkLimitMs: 120_000,
  async run({ check, note }) {
    await using server = await startPostgres();
    const checkWithFixture = (
      title: string,
      body: (fixture: Fixture) => Promise<void>,
    ): Promise<void> => check(title, () => withFixture(server.url, body));
    const expectAuditErrors = (kind: keyof Audit, found: Audit): void => {
      note(`${found[kind]} events were ${kind}`);
      assert.ok(found[kind] > 0);
    };
    await check("the example runs on PGlite and on PostgreSQL", async () => {
      const main = nodeArguments("../../../../examples/postgres-outbox/src/main.ts");
      for (const args of [main, [...main, server.url]])
        assert.match(
          await outputWithoutWarnings(process.execPath, args, { expected: /simulated failure/ }),
          /Received tea.*Received tea.*Invoices: tea, book\./s,
        );
    });
    await checkWithFixture(
      "killed relays repeat events, and the inbox applies each once, in order",
      async (fixture) => {
        for (let round = 0; round < 3; round += 1)
          await Promise.all([
            writeConcurrently(fixture.database, addEvent),
            killRelayAfterSend(fixture),
          ]);
        await using _first = startRelay(fixture.database, fixture.kafka);
        await using _second = startRelay(fixture.database, fixture.kafka);
        await writeConcurrently(fixture.database, addEvent);
        await untilOutboxHas(fixture, 0);
        assert.deepEqual(await consume(fixture, applyOnce), CLEAN_AUDIT);
        expectAuditErrors(
          "repeated",
          await consume(fixture, (database, _, apply) => database.transaction(apply)),
        );
      },
    );
    await checkWithFixture(
      "an event that Kafka rejects holds back only its key",
      checkRejectedEvent,
    );
    await checkWithFixture(
      "a swallowed SQL error or a lost connection fails the transaction",
      async ({ database }) => {
        for (const sql of ["SELECT 1 / 0", "SELECT pg_terminate_backend(pg_backend_pid())"])
          await assert.rejects(database.transaction((tx) => tx.query(sql).catch(() => {})));
      },
    );
    await checkWithFixture(
      "the audit detects an outbox without the lock on the key",
      async (fixture) => {
        await writeConcurrently(fixture.database, addWithoutLock);
        await using _relay = startRelay(fixture.database, fixture.kafka);
        await untilOutboxHas(fixture, 0);
        expectAuditErrors("reordered", await consume(fixture, applyOnce));
      },
    );
    await checkWithFixture("the audit detects a relay with a cursor", async (fixture) => {
      await relayWithCursor(fixture, writeConcurrently(fixture.database, addEvent));
      expectAuditErrors("lost", await consume(fixture, applyOnce));
    });
  },
};

async function withFixture(url: string, body: (fixture: Fixture) => Promise<void>): Promise<void> {
  await using broker = await startBroker({ memory: true });
  await using kafka = new Kafka({ bootstrapServers: broker.bootstrapServers });
  await using database = connect(url);
  await kafka.admin().createTopic({ name: "events", numPartitions: 3 });
  const reset = "DROP TABLE IF EXISTS outbox, inbox, ledger, applied";
  await database.transaction((tx) =>
    tx.query([reset, outboxTable, inboxTable, ...ledgerTables].join(";")),
  );
  const args = [...nodeArguments("relay-process.ts"), url, broker.bootstrapServers];
  await body({ database, kafka, spawnRelay: () => new RunningProcess(process.execPath, args) });
}

/** Kills a relay between Kafka's acknowledgement and its DELETE, which a row lock blocks. */
function killRelayAfterSend({ database, spawnRelay }: Fixture): Promise<void> {
  return database.transaction(async (tx) => {
    const untilRow = (sql: string) =>
      until(sql, WAIT_MS, async () => (await tx.query(sql)).rows[0]);
    await untilRow("SELECT FROM outbox WHERE id = (SELECT max(id) FROM outbox) FOR UPDATE");
    const relay = spawnRelay();
    try {
      await untilRow("SELECT FROM pg_locks WHERE pg_backend_pid() = ANY(pg_blocking_pids(pid))");
    } finally {
      relay.signal("SIGKILL");
      await relay.exited;
    }
  });
}

async function checkRejectedEvent(fixture: Fixture): Promise<void> {
  const { database, kafka } = fixture;
  const limitTo = (bytes: number) =>
    kafka
      .admin()
      .incrementalAlterConfigs([
        { type: "topic", name: "events", set: { "max.message.bytes": String(bytes) } },
      ]);
  const add = (key: string, sizeBytes: number): Promise<void> =>
    database.transaction(async (tx) => {
      const event = { topic: "events", key, value: key.repeat(sizeBytes) };
      await append(tx, "ledger", event);
      await addEvent(tx, event);
    });
  await assert.rejects(add("a", 1_000_000), RangeError);
  await limitTo(1_000);
  await add("a", 2_000);
  await add("a", 1);
  await add("b", 1);
  await using _relay = startRelay(database, kafka);
  await untilOutboxHas(fixture, 2);
  await limitTo(10_000);
  await untilOutboxHas(fixture, 0);
  assert.deepEqual(await consume(fixture, applyOnce), CLEAN_AUDIT);
}

async function addWithoutLock(tx: Transaction, { topic, key, value }: OutboxEvent): Promise<void> {
  await tx.query("INSERT INTO outbox (topic, key, value) VALUES ($1, $2, $3)", [topic, key, value]);
}

async function relayWithCursor(
  { database, kafka }: Fixture,
  writing: Promise<void>,
): Promise<void> {
  const producer = kafka.producer();
  let cursor = "0";
  for (let isLast = false; !isLast;) {
    isLast = await Promise.race([writing.then(() => true), sleep(10, false)]);
    const { rows } = await database.transaction((tx) =>
      tx.query<OutboxEvent & { id: string }>("SELECT * FROM outbox WHERE id > $1 ORDER BY id", [
        cursor,
      ]),
    );
    await producer.send(
      rows.map(({ id, topic, key, value }) => ({ topic, key, value, headers: { id } })),
    );
    cursor = rows.at(-1)?.id ?? cursor;
  }
}

/** Applies the whole topic to an empty table, and compares the result with the ledger. */
async function consume(
  { database, kafka }: Fixture,
  apply: (...args: Parameters<typeof applyOnce>) => Promise<unknown>,
): Promise<Audit> {
  await database.transaction((tx) => tx.query("TRUNCATE applied"));
  await using consumer = kafka.consumer({ topics: ["events"], autoOffsetReset: "earliest" });
  for await (const { key, value, headers } of consumer.records({ until: "end" }))
    await apply(database, { groupId: "audit", headers }, (tx) =>
      append(tx, "applied", { key: String(key), value: String(value) }),
    );
  return await database.transaction(audit);
}

async function untilOutboxHas({ database }: Fixture, rowCount: number): Promise<void> {
  await until(`${rowCount} rows in the outbox`, WAIT_MS, async () => {
    const { rows } = await database.transaction((tx) => tx.query("SELECT FROM outbox"));
    return rows.length === rowCount || undefined;
  });
}

function nodeArguments(file: string): string[] {
  return ["--conditions=@naru/source", path.join(import.meta.dirname, file)];
}
