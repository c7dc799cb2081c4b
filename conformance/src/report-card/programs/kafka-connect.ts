import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { javaArgs, kafkaVersion } from "@naru/harness/apache-kafka/installation";
import { writeProperties } from "@naru/harness/brokers/settings";
import { freePort } from "@naru/harness/ports";
import { RunningProcess } from "@naru/harness/processes";
import { downloadedJars } from "../cached-download.ts";
import { lines, type Program, type ProgramContext } from "./program.ts";

const jars = downloadedJars("connect");
const CONNECT = "org.apache.kafka.connect";

export const kafkaConnect: Program = {
  name: `Kafka Connect ${kafkaVersion}: a file goes into a topic exactly once across a kill -9 of the worker, and into another file`,
  needs: [jars],
  async run(context) {
    const [source, sink] = ["source.txt", "sink.txt"].map((name) =>
      path.join(context.brokers.directory, name),
    ) as [string, string];
    const append = (newLines: string[]): void =>
      fs.appendFileSync(source, `${newLines.join("\n")}\n`);
    const url = `http://127.0.0.1:${await freePort()}`;
    const main = [`${CONNECT}.cli.ConnectDistributed`, workerProperties(context, url)];
    const classes = path.join(jars.directory, `connect-file-${kafkaVersion}.jar`);
    const worker = (): RunningProcess => new RunningProcess("java", javaArgs(main, { classes }));
    const addConnector = (name: string, config: object): Promise<true> =>
      context.until(`the connector ${name}`, async () => {
        const { ok } = await fetch(`${url}/connectors/${name}/config`, {
          method: "PUT",
          headers: { "content-type": "application/json" },
          body: JSON.stringify({ "connector.class": `${CONNECT}.file.${name}`, ...config }),
        });
        return ok || undefined;
      });

    await context.createTopics({ name: "file", numPartitions: 1 });
    append(lines(0, 1_000));
    await context.start(worker);
    await addConnector("FileStreamSourceConnector", { file: source, topic: "file" });
    await context.waitForCommitted("file", 1_000);
    append(lines(1_000, 2_000));
    await context.start(worker);
    append(lines(2_000, 3_000));
    await addConnector("FileStreamSinkConnector", { file: sink, topics: "file" });
    const copy = await context.until("the last line", () => {
      const text = fs.readFileSync(sink, "utf8");
      return text.endsWith("line 2999\n") ? text : undefined;
    });
    assert.equal(copy, fs.readFileSync(source, "utf8"));
  },
};

function workerProperties({ brokers }: ProgramContext, url: string): string {
  const storage = ["config", "offset", "status"].flatMap((name): [string, string | number][] => [
    [`${name}.storage.topic`, `connect-${name}`],
    [`${name}.storage.replication.factor`, -1],
  ]);
  return writeProperties(path.join(brokers.directory, "connect.properties"), {
    "bootstrap.servers": brokers.bootstrap(),
    "group.id": "connect",
    listeners: url,
    ...Object.fromEntries(storage),
    "exactly.once.source.support": "enabled",
    "consumer.isolation.level": "read_committed",
    "key.converter": `${CONNECT}.storage.StringConverter`,
    "value.converter": `${CONNECT}.storage.StringConverter`,
    "plugin.discovery": "service_load",
    "session.timeout.ms": 6_000,
    "scheduled.rebalance.max.delay.ms": 0,
  });
}
