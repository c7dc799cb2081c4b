import { once } from "node:events";
import * as fs from "node:fs";
import * as http from "node:http";
import * as path from "node:path";
import { kafkaVersion } from "@naru/harness/apache-kafka/installation";
import { freePort } from "@naru/harness/ports";
import { command } from "@naru/harness/prerequisites";
import { RunningProcess } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import type { ArrangedBrokers } from "../arranged-brokers.ts";
import { cachedDownload, build } from "../cached-download.ts";
import type { ThirdPartySuite } from "../third-party-suite.ts";
import { GoTests } from "../go-tests.ts";

const version = "1.62.0";
const tests = new GoTests({
  module: "github.com/IBM/sarama",
  version,
  packages: ["."],
  tags: "functional",
  brokerUsePattern: /^\/\/go:build functional/,
});
const toxiproxy = cachedDownload("toxiproxy-2.12.0", "go", async (directory) => {
  const program = "github.com/Shopify/toxiproxy/v2/cmd/server@v2.12.0";
  await build("go", ["install", program], { cwd: directory, env: { GOBIN: directory } });
});

const nodeIds = [1, 2, 3, 4, 5];
const proxyPort = (nodeId: number): number => 29_090 + nodeId;
const PROXY_LIMIT_MS = 30_000;

/**
 * sarama's tests expect five brokers behind Toxiproxy, which they use to delay and cut connections.
 */
export const sarama: ThirdPartySuite = {
  name: "sarama",
  title: "sarama",
  version,
  source: "its Go module",
  needs: [tests, toxiproxy, command("curl")],
  arrangement: {
    nodeIds,
    listeners: { PLAINTEXT: { advertisedPort: proxyPort } },
    settings: {
      "default.replication.factor": 2,
      "auto.create.topics.enable": false,
      "replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector",
    },
  },
  leftOut: [
    "Four tests are skipped because they run Kafka's Java tools inside a broker's container. One more is skipped on all brokers.",
  ],
  listTests: async () => tests.list(),
  async open(brokers) {
    const proxy = await startToxiproxy(brokers);
    const docker = await startFakeDocker(brokers);
    const env = {
      TOXIPROXY_ADDR: proxy.url,
      KAFKA_VERSION: kafkaVersion,
      PATH: `${brokers.directory}:${process.env["PATH"]}`,
    };
    return {
      run: (test) => tests.run(test, env),
      async [Symbol.asyncDispose]() {
        docker.close();
        proxy.child.signal("SIGKILL");
        await proxy.child.exited;
      },
    };
  },
};

async function startToxiproxy(brokers: ArrangedBrokers) {
  const file = path.join(brokers.directory, "proxies.json");
  const proxies = nodeIds.map((id) => ({
    name: `kafka${id}`,
    listen: `127.0.0.1:${proxyPort(id)}`,
    upstream: `127.0.0.1:${brokers.port("PLAINTEXT", id)}`,
  }));
  fs.writeFileSync(file, JSON.stringify(proxies));
  const port = await freePort();
  const args = ["-host", "127.0.0.1", "-port", `${port}`, "-config", file];
  const env = { LOG_LEVEL: "fatal" };
  const child = new RunningProcess(path.join(toxiproxy.directory, "server"), args, { env });
  const url = `http://127.0.0.1:${port}`;
  await until("Toxiproxy", PROXY_LIMIT_MS, async () => (await fetch(`${url}/version`)).text());
  return { child, url };
}

/** Installs a fake `docker` for tests that run `compose stop`, `start` or `logs` on `kafka-N`. */
async function startFakeDocker(brokers: ArrangedBrokers): Promise<http.Server> {
  const stopped = new Set<number>();
  const runComposeVerb = async (verb: string | undefined, nodeId: number): Promise<string> => {
    if (verb === "logs") return brokers.broker(nodeId).output();
    if (verb === "stop" && stopped.add(nodeId)) await brokers.broker(nodeId).stop();
    if (verb === "start" && stopped.delete(nodeId)) await brokers.startBroker(nodeId);
    return "";
  };
  const server = http.createServer((request, response) => {
    const [, verb, nodeId] = /^\/(\w+)\/kafka-(\d)$/.exec(request.url!) ?? [];
    runComposeVerb(verb, Number(nodeId)).then(
      (text) => response.end(text),
      (error: unknown) => response.writeHead(500).end(String(error)),
    );
  });
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  const script = `#!/bin/sh
for service; do :; done
exec curl --silent --fail-with-body --noproxy '*' "http://127.0.0.1:${port}/$2/$service"
`;
  fs.writeFileSync(path.join(brokers.directory, "docker"), script, { mode: 0o755 });
  return server;
}
