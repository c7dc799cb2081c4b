import { PublicAdmin, type Cluster } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { UsageError } from "../framework/parsed-flags.ts";
import { toolErrorText, KAFKA_VERSION, readClientSettings } from "../framework/tool.ts";
import { connectCluster, type Services } from "../../services.ts";
import { abort } from "./abort.ts";
import { describe, describeProducers } from "./describe.ts";
import { findHanging } from "./find-hanging.ts";
import { list } from "./list.ts";
import { parse, type ToolOptions } from "./parse.ts";
import { ToolError, withFailureContext, failureMessage } from "./report.ts";
import type { SubcommandName } from "./subcommands.ts";

/** The commit of the Kafka release, which the tool prints after its version. */
const KAFKA_COMMIT = "26b251a451ce941d";

/** Apache Kafka's kafka-transactions. Failures go to standard error, with exit code 1. */
export async function kafkaTransactions(
  args: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  const invocation = parse(args);

  switch (invocation.kind) {
    case "version":
      io.out(`${KAFKA_VERSION} (Commit:${KAFKA_COMMIT})`);
      return 0;
    case "help":
      // Kafka's tool also exits with code 1 after printing its help.
      for (const line of invocation.lines) io.out(line);
      return 1;
    case "wrong":
      io.err(invocation.usage);
      io.err(invocation.message);
      return 1;
    case "run":
      return run(invocation.name, invocation.values, { services, io });
  }
}

interface Context {
  readonly services: Services;
  readonly io: Io;
}

async function run(
  name: SubcommandName,
  options: ToolOptions,
  { services, io }: Context,
): Promise<number> {
  try {
    const settings = await readClientSettings(options.text("command-config"), { services, io });
    const cluster = await connectCluster(
      services,
      options.text("bootstrap-server") ?? "",
      settings,
    );

    try {
      await runSubcommand(name, cluster, { options, io, nowMs: services.runtime.clock.nowMs() });
    } finally {
      cluster.close();
    }
    return 0;
  } catch (error) {
    if (error instanceof UsageError) {
      io.err(failureMessage("Failed to load admin client properties", error.message));
    } else io.err(error instanceof ToolError ? error.message : toolErrorText(error));
    return 1;
  }
}

interface SubcommandContext {
  readonly options: ToolOptions;
  readonly io: Io;
  readonly nowMs: number;
}

async function runSubcommand(
  name: SubcommandName,
  cluster: Cluster,
  { options, io, nowMs }: SubcommandContext,
): Promise<void> {
  const admin = new PublicAdmin(cluster);
  switch (name) {
    case "list":
      return list(admin, options, io);
    case "describe":
      return describe(admin, options, { io, nowMs });
    case "describe-producers":
      return describeProducers(admin, options, io);
    case "abort":
      return abort(admin, options);
    case "find-hanging":
      return findHanging(cluster, options, { io, nowMs });
    case "forceTerminateTransaction": {
      const id = options.text("transactionalId") ?? "";
      return withFailureContext(
        `Failed to force terminate transactionalId \`${id}\``,
        () => admin.forceTerminateTransaction(id),
        () => `InitProducerId request for transactionalId \`${id}\` failed due to unexpected error`,
      );
    }
  }
}
