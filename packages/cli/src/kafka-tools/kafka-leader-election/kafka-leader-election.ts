import { ToolAdmin, type Cluster, type ElectionType } from "@naru/client/tools";
import type { ErrorName } from "@naru/protocol";
import type { Io } from "../../io.ts";
import { javaException } from "../framework/java-exception.ts";
import { reportFailures, runTool, readClientSettings } from "../framework/tool.ts";
import { connectCluster, type Services } from "../../services.ts";
import { requestedPartitions } from "./requested-partitions.ts";
import { flags, type ToolOptions } from "./flags.ts";

const description =
  "This tool attempts to elect a new leader for a set of topic partitions. " +
  "The type of elections supported are preferred replicas and unclean replicas.";

/** Apache Kafka's kafka-leader-election: runs preferred and unclean leader elections. */
export function kafkaLeaderElection(
  args: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  const tool = { flags, description, descriptionWithoutArguments: description };
  return runTool(tool, { args, io }, (options) =>
    reportFailures(io, () => run(options, { services, io })),
  );
}

async function run(
  options: ToolOptions,
  context: { readonly services: Services; readonly io: Io },
): Promise<number> {
  const { services, io } = context;
  checkFlags(options);
  const type = electionType(options.text("election-type")!);
  const partitions = await requestedPartitions(options, services);

  if (options.has("admin.config")) {
    io.out(
      "Option --admin.config has been deprecated and will be removed in a future version. " +
        "Use --command-config instead.",
    );
  }

  const file = options.text("command-config") ?? options.text("admin.config");
  const settings = await readClientSettings(file, context);
  const cluster = await connectCluster(services, options.text("bootstrap-server") ?? "", settings);

  try {
    return await elect(cluster, { type, partitions }, io);
  } finally {
    cluster.close();
  }
}

const selectors = ["topic", "all-topic-partitions", "path-to-json-file"] as const;

function checkFlags(options: ToolOptions): void {
  const missing = (["bootstrap-server", "election-type"] as const).filter(
    (name) => !options.has(name),
  );
  if (missing.length > 0) throw new Error(`Missing required option(s): ${missing.join(", ")}`);
  if (selectors.filter((name) => options.has(name)).length !== 1) {
    throw new Error(
      `One and only one of the following options is required: ${selectors.join(", ")}`,
    );
  }
  if (options.has("topic") && !options.has("partition")) {
    throw new Error("Missing required option(s): partition");
  }
  if (options.has("partition") && !options.has("topic")) {
    throw new Error("Option partition is only allowed if topic is used");
  }
}

function electionType(text: string): ElectionType {
  const type = text.toLowerCase();
  if (type === "preferred" || type === "unclean") return type;
  throw new Error(`Cannot parse argument '${text}' of option election-type`);
}

async function elect(
  cluster: Cluster,
  request: Parameters<ToolAdmin["electLeaders"]>[0],
  io: Io,
): Promise<number> {
  const outcomes = await new ToolAdmin(cluster).electLeaders(request);
  const type = request.type.toUpperCase();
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
    const reason = javaException(error, message ?? undefined);
    io.out(`Error completing leader election (${type}) for partition: ${name}: ${reason}`);
  }

  if (failed.length > 0) throw new Error(`${failed.length} replica(s) could not be elected`);
  return 0;
}
