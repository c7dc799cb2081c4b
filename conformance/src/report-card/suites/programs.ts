import { kafkaVersion } from "@naru/harness/apache-kafka/installation";
import { mirrorMakerSuite } from "../../kafka-tools/mirror-maker.suite.ts";
import { requestAndReply } from "../../applications/listener/request-and-reply.suite.ts";
import { springRetryTopics } from "../../applications/listener/spring-retry-topics.suite.ts";
import { ArrangedBrokers } from "../arranged-brokers.ts";
import type { ThirdPartySuite } from "../third-party-suite.ts";
import { runCase } from "../own-checks.ts";
import { kafkaConnect } from "../programs/kafka-connect.ts";
import { programOf, ProgramContext } from "../programs/program.ts";
import { flink, kafkaStreams, quixStreams } from "../programs/stream-processors.ts";

const all = [
  kafkaConnect,
  programOf(
    `MirrorMaker ${kafkaVersion}: a topic, its settings and a group's offsets reach a second cluster`,
    mirrorMakerSuite,
  ),
  kafkaStreams,
  flink,
  quixStreams,
  programOf("NestJS 12: its Kafka transport asks and answers", requestAndReply),
  programOf(
    "Spring Boot 3.5 and 4.1: 600 emails go through retry topics, and each is sent or dead",
    springRetryTopics,
  ),
];

/** End-to-end scenarios for third-party applications, each on a new broker. */
export const programs: ThirdPartySuite = {
  name: "programs",
  title: "Whole programs",
  version: "",
  source: "Maven, PyPI and npm",
  arrangement: { nodeIds: [1], listeners: { PLAINTEXT: {} } },
  needs: all.flatMap(({ needs }) => needs),
  leftOut: [],
  listTests: async () => all.map(({ name }) => name),
  open: ({ kind }) => ({
    run: (name) =>
      runCase(name, async () => {
        await using brokers = await ArrangedBrokers.start(kind, programs.arrangement);
        await using context = new ProgramContext(brokers);
        await all.find((each) => each.name === name)!.run(context);
      }),
  }),
};
