import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import timers from "node:timers/promises";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import * as platformatic from "@platformatic/kafka";
import kafkajs from "kafkajs";
import { cacheDirectory, javaArgs } from "@naru/harness/apache-kafka/installation";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import {
  confluentKafka,
  franzGo,
  memoizedNeed,
  pythonCommand,
  runBuildStep,
} from "../runner/toolchains.ts";
import {
  inProcessTrialRunner,
  externalTrialRunner,
  type LoginTrial,
  type RunTrials,
} from "./reauthentication.ts";

export interface LoginClient {
  readonly name: string;
  readonly need?: Prerequisite;
  readonly run: RunTrials;
  /** kcat's librdkafka 2.0 cannot use a supplied OAuth token, and does not reauthenticate. */
  readonly isKcat?: true;
}

const goProgram = path.join(cacheDirectory, "franz-go-login");

export const loginClients: readonly LoginClient[] = [
  {
    name: "Java",
    need: apacheKafka,
    run: externalTrialRunner("java", () =>
      javaArgs([path.join(import.meta.dirname, "../../programs/authentication/Login.java")], {
        logLevel: "OFF",
      }),
    ),
  },
  {
    name: "confluent-kafka",
    need: confluentKafka,
    run: externalTrialRunner(pythonCommand, () => [
      path.join(import.meta.dirname, "../../programs/authentication/login.py"),
    ]),
  },
  {
    name: "franz-go",
    need: memoizedNeed(
      async () =>
        (await franzGo.missing()) ??
        runBuildStep(
          "go",
          ["build", "-o", goProgram, "./login"],
          path.join(import.meta.dirname, "../../programs/group-members/franz-go"),
        ),
    ),
    run: externalTrialRunner(goProgram, () => []),
  },
  { name: "kcat", need: command("kcat"), run: inProcessTrialRunner(withKcat), isKcat: true },
  { name: "KafkaJS", run: inProcessTrialRunner(withKafkaJs) },
  { name: "platformatic", run: inProcessTrialRunner(withPlatformatic) },
  { name: "naru", run: inProcessTrialRunner(withNaruClient) },
];

function tlsOf({ mechanism, caFile, identityFile }: LoginTrial): {
  ca: string;
  key?: string;
  cert?: string;
} {
  const [ca, identity] = [fs.readFileSync(caFile, "utf8"), fs.readFileSync(identityFile, "utf8")];
  return mechanism === "SSL" ? { ca, key: identity, cert: identity } : { ca };
}

async function sendPaced({ count }: LoginTrial, send: () => Promise<unknown>): Promise<void> {
  for (let sent = 0; sent < count; sent += 1) {
    if (sent > 0) await timers.setTimeout(100);
    await send();
  }
}

async function withNaruClient(trial: LoginTrial): Promise<void> {
  const { name: topic, mechanism, user: username, secret: password } = trial;
  const sasl =
    mechanism === "SSL"
      ? undefined
      : { mechanism, username, password, token: async () => ({ value: password }) };
  await using kafka = new Kafka({
    bootstrapServers: trial.address,
    ssl: tlsOf(trial),
    sasl,
    logger: silentLogger,
  });
  const producer = kafka.producer();
  await sendPaced(trial, () => producer.send({ topic, value: "plain" }));
  await kafka
    .producer({ transactionalId: topic })
    .transaction((sender) => sender.send({ topic, value: "last" }));
  const consumer = kafka.consumer({
    topics: [topic],
    groupId: topic,
    enableAutoCommit: true,
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  for await (const { value } of consumer) if (String(value) === "last") return;
}

async function withKafkaJs(trial: LoginTrial): Promise<void> {
  const { name: topic, mechanism, user: username, secret: password } = trial;
  const sasl = {
    mechanism: mechanism.toLowerCase(),
    username,
    password,
    oauthBearerProvider: async () => ({ value: password }),
  } as kafkajs.SASLOptions;
  const kafka = new kafkajs.Kafka({
    brokers: [trial.address],
    ssl: tlsOf(trial),
    ...(mechanism === "SSL" ? {} : { sasl }),
    logLevel: kafkajs.logLevel.NOTHING,
    connectionTimeout: 30_000,
    // The default of 10 s exceeds the session, so KafkaJS would reauthenticate on every request.
    reauthenticationThreshold: 2_000,
  });
  const [plain, transactional, consumer] = [
    kafka.producer(),
    kafka.producer({ transactionalId: topic }),
    kafka.consumer({ groupId: topic, maxWaitTimeInMs: 50 }),
  ];
  try {
    for (const client of [plain, transactional, consumer]) await client.connect();
    await sendPaced(trial, () => plain.send({ topic, messages: [{ value: "plain" }] }));
    const transaction = await transactional.transaction();
    await transaction.send({ topic, messages: [{ value: "last" }] });
    await transaction.commit();
    await consumer.subscribe({ topic, fromBeginning: true });
    const last = Promise.withResolvers<void>();
    await consumer.run({
      eachMessage: async ({ message }) =>
        String(message.value) === "last" ? last.resolve() : undefined,
    });
    await last.promise;
  } finally {
    for (const client of [plain, transactional, consumer]) await client.disconnect();
  }
}

async function withPlatformatic(trial: LoginTrial): Promise<void> {
  const { name: topic, mechanism, user: username, secret } = trial;
  const credentials =
    mechanism === "OAUTHBEARER" ? { token: secret } : { username, password: secret };
  const options = {
    clientId: topic,
    bootstrapBrokers: [trial.address],
    connectTimeout: 30_000,
    tls: tlsOf(trial),
    ...(mechanism === "SSL" ? {} : { sasl: { mechanism, ...credentials } }),
  };
  const plain = new platformatic.Producer(options);
  const transactional = new platformatic.Producer({
    ...options,
    idempotent: true,
    transactionalId: topic,
  });
  const consumer = new platformatic.Consumer({ ...options, groupId: topic, maxWaitTime: 50 });
  try {
    await sendPaced(trial, () =>
      plain.send({ messages: [{ topic, value: Buffer.from("plain") }] }),
    );
    const transaction = await transactional.beginTransaction();
    await transaction.send({ messages: [{ topic, value: Buffer.from("last") }] });
    await transaction.commit();
    for await (const { value } of await consumer.consume({ topics: [topic], mode: "earliest" }))
      if (String(value) === "last") return;
  } finally {
    await Promise.all([plain.close(), transactional.close(), consumer.close(true)]);
  }
}

async function withKcat({
  name,
  address,
  mechanism,
  user,
  secret,
  caFile,
  identityFile,
}: LoginTrial): Promise<void> {
  const login =
    mechanism === "SSL"
      ? [
          "security.protocol=SSL",
          `ssl.key.location=${identityFile}`,
          `ssl.certificate.location=${identityFile}`,
        ]
      : [
          "security.protocol=SASL_SSL",
          `sasl.mechanism=${mechanism}`,
          `sasl.username=${user}`,
          `sasl.password=${secret}`,
        ];
  const args = [
    "-b",
    address,
    "-m",
    "30",
    ...[...login, `ssl.ca.location=${caFile}`].flatMap((setting) => ["-X", setting]),
  ];
  await output("kcat", [...args, "-P", "-t", name], { input: "plain\n" });
  await output("kcat", [...args, "-P", "-t", name, "-X", `transactional.id=${name}`], {
    input: "last\n",
  });
  assert.equal(
    await output("kcat", [...args, "-G", name, "-o", "beginning", "-c", "2", name]),
    "plain\nlast\n",
  );
}
