import { ToolAdmin, type Cluster, type ElectionType } from "@naru/client/tools";
import type { ErrorName } from "@naru/protocol";
import type { Io } from "../../io.ts";
import { javaException } from "../framework/java-exception.ts";
import { orFailure, runTool, settingsOf } from "../framework/tool.ts";
import type { Services } from "../../services.ts";
import { requestedPartitions } from "./requested-partitions.ts";
import { flags, type Given } from "./flags.ts";

const about =
  "This tool attempts to elect a new leader for a set of topic partitions. " +
  "The type of elections supported are preferred replicas and unclean replicas.";

/** Apache Kafka's kafka-leader-election: runs preferred and unclean leader elections. */
export function kafkaLeaderElection(
  words: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  const tool = { flags, about, aboutWithoutArguments: about };
  return runTool(tool, { words, io }, (given) => orFailure(io, () => run(given, { services, io })));
}

async function run(
  given: Given,
  context: { readonly services: Services; readonly io: Io },
): Promise<number> {
  const { services, io } = context;
  checkFlags(given);
  const type = electionType(given.text("election-type")!);
  const partitions = await requestedPartitions(given, services);
  if (given.has("admin.config")) {
    io.out(
      "Option --admin.config has been deprecated and will be removed in a future version. " +
        "Use --command-config instead.",
    );
  }
  const file = given.text("command-config") ?? given.text("admin.config");
  const settings = await settingsOf(file, context);
  const cluster = await services.connect(given.text("bootstrap-server") ?? "", settings);
  try {
    return await elect(cluster, { type, partitions }, io);
  } finally {
    cluster.close();
  }
}

const ways = ["topic", "all-topic-partitions", "path-to-json-file"] as const;

function checkFlags(given: Given): void {
  const missing = (["bootstrap-server", "election-type"] as const).filter(
    (name) => !given.has(name),
  );
  if (missing.length > 0) throw new Error(`Missing required option(s): ${missing.join(", ")}`);
  if (ways.filter((name) => given.has(name)).length !== 1) {
    throw new Error(`One and only one of the following options is required: ${ways.join(", ")}`);
  }
  if (given.has("topic") && !given.has("partition")) {
    throw new Error("Missing required option(s): partition");
  }
  if (given.has("partition") && !given.has("topic")) {
    throw new Error("Option partition is only allowed if topic is used");
  }
}

function electionType(word: string): ElectionType {
  const type = word.toLowerCase();
  if (type === "preferred" || type === "unclean") return type;
  throw new Error(`Cannot parse argument '${word}' of option election-type`);
}

async function elect(
  cluster: Cluster,
  asked: Parameters<ToolAdmin["electLeaders"]>[0],
  io: Io,
): Promise<number> {
  const outcomes = await new ToolAdmin(cluster).electLeaders(asked);
  const type = asked.type.toUpperCase();
  const namesOf = (error: ErrorName): string =>
    outcomes
      .filter((outcome) => outcome.error === error)
      .map(({ name }) => name)
      .join(", ");
  const elected = namesOf("NONE");
  if (elected !== "") {
    io.out(`Successfully completed leader election (${type}) for partitions ${elected}`);
  }
  const alreadyElected = namesOf("ELECTION_NOT_NEEDED");
  if (alreadyElected !== "")
    io.out(`Valid replica already elected for partitions ${alreadyElected}`);
  const failed = outcomes.filter(
    ({ error }) => error !== "NONE" && error !== "ELECTION_NOT_NEEDED",
  );
  for (const { name, error, message } of failed) {
    const why = javaException(error, message ?? undefined);
    io.out(`Error completing leader election (${type}) for partition: ${name}: ${why}`);
  }
  if (failed.length > 0) throw new Error(`${failed.length} replica(s) could not be elected`);
  return 0;
}
