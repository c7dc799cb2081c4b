import assert from "node:assert/strict";
import { freePort } from "@naru/harness/ports";
import { until } from "@naru/harness/waiting";
import { expectOutput, type GuideReader } from "./guide-reader.ts";
import { LIMIT_MS, waitForOutput } from "./manual-project.ts";
import { npmInstallFlags } from "./npm-project.ts";
import { toolFile } from "./project.ts";

/** Runs a guide's first program, and checks its effect. */
type Trial = (reader: GuideReader) => Promise<void>;

/** A bad row's error as Drizzle throws it, with the error of `pg` as its cause. */
const THROW_WRAPPED = `if (records.some(({ value }) => String(value) === "bad"))
  throw new Error("Failed query", { cause: Object.assign(new Error(), { code: "23514" }) });`;

/** The trials that need no broker or a special one, by guide. */
export const trialsWithoutBroker: Readonly<Record<string, Trial>> = {
  async connections(reader) {
    await reader.startBroker("--secure");
    const admin = "--command-config naru-secure/admin.properties";
    await reader.run(`cp naru-secure/ca.crt ca.pem
      echo secret | naru user create alice --password-file - ${admin}
      naru topic create orders ${admin}
      naru acl allow alice --produce orders ${admin}`);

    reader.save("main.mts", reader.block("ts").replace("kafka.example:9094", reader.bootstrap));
    assert.match(await reader.run("KAFKA_PASSWORD=secret node main.mts"), /name: 'orders'/);
  },

  async databases(reader) {
    const commands = reader.block("sh").replace("npm install", `$& ${npmInstallFlags.join(" ")}`);
    assert.match(await reader.run(commands), /invoice/i);
  },

  sizing: (reader) => reader.followTranscript(),

  async "streams-optimizer"(reader) {
    reader.save("sales.mts", reader.block("ts"));
    assert.match(await reader.run(reader.command("naru streams describe")), /^number +2 +2 +1$/m);
  },
};

/** The trials that start with an empty broker, by guide. */
export const trials: Readonly<Record<string, Trial>> = {
  async admin(reader) {
    assert.equal(await reader.runProgram(), "orders\n");
  },

  "batches-and-transactions": (reader) => expectOutput(reader.startService(), reader.block("text")),

  async "command-line"(reader) {
    assert.match(
      await reader.run(reader.block("sh")),
      /^(\d) \d ICN: landed$.*^\1 \d ICN: boarding$/ms,
    );
  },

  async console(reader) {
    const address = `localhost:${await freePort()}`;
    const running = reader.start(`${reader.block("sh").trim()} --listen ${address}`);
    await waitForOutput(running, (text) => text.includes(address));

    assert.match(await (await fetch(`http://${address}`)).text(), /<title>Naru/);
  },

  async consume(reader) {
    const service = reader.startService();
    await reader.run(reader.command("echo hello"));
    await expectOutput(service, "0 0 hello\n");
  },

  async "database-sink"(reader) {
    const program = reader.block("ts").replace(/applyChanges\(records:.*\n/, `$&${THROW_WRAPPED}`);
    const service = reader.startService(program);
    await reader.run(`echo tea:bad | naru produce products --key-separator :
      ${reader.command("echo tea")}`);

    await expectOutput(service, "tea = 400\n");
    assert.equal(await reader.valuesOf("products-dlt"), "bad\n");
  },

  async "dead-letters"(reader) {
    await expectOutput(reader.startService(), reader.block("text"));
    assert.equal(await reader.valuesOf("payments-dlt"), "ten\n");

    assert.match(await reader.run(reader.block("sh")), /not a number/);
    assert.equal(await reader.valuesOf("payments"), "10\nten\n20\nten\n");
  },

  async "deploying-listeners"(reader) {
    await reader.run(reader.command("printf"));
    const first = reader.startService();
    await waitForOutput(first, (text) => text.startsWith("packing"));
    first.signal("SIGINT");
    const { code, stdout } = await first.finish();
    assert.deepEqual({ code, stdout }, { code: 0, stdout: reader.block("text") });
    await expectOutput(reader.startService(), "packing lamp\nshipped lamp\n");

    await reader.run(reader.block("sh"));
    assert.equal(
      await reader.run("naru consume orders --group receipts --max-messages 1"),
      "piano\n",
    );
  },

  async "from-java"(reader) {
    reader.save("config/application.yml", `spring.kafka.bootstrap-servers: ${reader.bootstrap}\n`);
    await reader.runProgram();
    assert.equal(await reader.valuesOf("orders"), "book\nlamp\n");
  },

  async "from-node-rdkafka"(reader) {
    assert.equal(await reader.runProgram(), "order-1: created\n");
  },

  async "kafka-template"(reader) {
    assert.equal(await reader.runProgram(), "the last record has offset 3\n");
  },

  async lag(reader) {
    await reader.run(`${reader.block("sh")}
      seq 3 | naru produce orders
      naru group reset-offsets billing --topic orders --to earliest`);
    assert.match(await reader.run(reader.block("sh")), /^billing +3 /m);
  },

  async listeners(reader) {
    await expectOutput(reader.startService(), reader.block("text"));
    assert.match(await reader.runProgram(reader.block("ts", 3)), /pass 1\b/);
  },

  async nestjs(reader) {
    const port = await freePort();
    reader.save("main.mts", reader.block("ts").replace("3000", String(port)));
    await reader.run(`node ${toolFile("typescript/bin/tsc")} main.mts --strict \
      --module nodenext --skipLibCheck --experimentalDecorators --emitDecoratorMetadata`);

    const application = reader.start("node main.mjs");
    const isListening = () => fetch(`http://localhost:${port}`).catch(() => undefined);
    await until("the application", LIMIT_MS / 2, isListening).catch(() =>
      assert.fail(application.output),
    );

    await reader.run(`echo '{"to":"ana@example.com"}' | naru produce email.send`);
    const sent = await reader.run("naru consume email.sent --from-beginning --max-messages 1");
    assert.equal(sent, "ana@example.com\n");
  },

  async "parallel-processing"(reader) {
    const service = reader.startService();
    await waitForOutput(service, (text) => text === "listening\n");
    await reader.run(reader.block("sh"));
    await expectOutput(service, `listening\n${reader.block("text")}`);
  },

  async partitioners(reader) {
    await reader.followTranscript();
    assert.equal(await reader.runProgram(), "0\n");
  },

  async produce(reader) {
    assert.equal(await reader.runProgram(), "order 100 is at 0:0\n");
  },

  async protobuf(reader) {
    assert.match(await reader.runProgram(), /id: 'A-1', totalCents: 1250/);
  },

  "rate-limits-and-delays": (reader) => expectOutput(reader.startService(), reader.block("text")),

  "retry-topics": (reader) => expectOutput(reader.startService(), reader.block("text")),

  async "schema-registry"(reader) {
    assert.equal(await reader.runProgram(), "tea\n");
  },

  "share-groups": (reader) => expectOutput(reader.startService(), "resized cat.png\n"),

  async streams(reader) {
    await reader.run(reader.command("naru topic create"));
    const service = reader.startService(reader.block("ts") + reader.block("ts", 1));
    await waitForOutput(service, (text) => text === "null\n");

    await reader.run(reader.command("echo"));
    const counts = "naru consume word-counts --from-beginning --max-messages 2 --json";
    assert.match(await reader.run(counts), /"key":"hello".*"key":"kafka"/s);
    await expectOutput(service, "null\n");
  },

  async "tracing-and-metrics"(reader) {
    assert.match(
      await reader.runProgram(),
      /^\{"level":"info","message":".*existing records.*shipping/m,
    );
  },

  async transactions(reader) {
    await reader.runProgram();
    assert.equal(await reader.valuesOf("invoices"), "12.50\n");
    assert.equal(await reader.valuesOf("ledger"), "-12.50\n");
  },

  async tuning(reader) {
    assert.match(await reader.runProgram(), /lingerMs: 20/);
    assert.equal(await reader.valuesOf("orders"), "a pen\n");
  },
};

/** The guides whose first program this suite does not run, and the reason. */
export const otherGuides: Readonly<Record<string, string>> = {
  "from-kafkajs": "It starts with an installation, which the packed-kafkajs suite performs.",
  "from-testcontainers": "The test-runners suite runs all its programs.",
  "msk-and-confluent-cloud": "Its program needs Amazon's service.",
  testing: "The test-runners suite runs all its programs.",
};
