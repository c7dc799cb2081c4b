import { ToolAdmin, type Cluster } from "@naru/client/tools";
import { ProtocolError } from "@naru/protocol";
import type { Io } from "../../io.ts";
import { UsageError } from "../framework/parsed-flags.ts";
import { javaExecutionException } from "../framework/java-exception.ts";
import { toolErrorText, runTool, readClientSettings } from "../framework/tool.ts";
import { connectCluster, type Services } from "../../services.ts";
import { alter } from "./alter.ts";
import { withApiName } from "./unsupported-api.ts";
import { changedConfigs } from "./changed-configs.ts";
import { checkFlags, type ConfigCommand } from "./check-flags.ts";
import { describeResources } from "./describe-resources.ts";
import { flags, type ToolOptions } from "./flags.ts";
import { describeQuotas } from "./quotas.ts";
import { describeScram } from "./scram.ts";

const description =
  "This tool helps to manipulate and describe entity config for a topic, client, user, broker, ip, " +
  "client-metrics or group";
const tool = { flags, description, descriptionWithoutArguments: description };

/**
 * Apache Kafka's kafka-configs, with the same flags and output. Errors go to standard
 * error: the message of a usage error, or the first line of any other exception.
 */
export function kafkaConfigs(args: readonly string[], services: Services, io: Io): Promise<number> {
  return runTool(tool, { args, io }, (options) => run(options, { args, services, io }));
}

async function run(
  options: ToolOptions,
  { args, services, io }: { args: readonly string[]; services: Services; io: Io },
): Promise<number> {
  try {
    const request = await checkFlags(options);
    return await runAction(request, { options, services, io });
  } catch (error) {
    if (error instanceof UsageError) throw error;
    // Argument errors have no error code, and are printed without the exception header.
    if (!(error instanceof Error && "code" in error)) {
      io.err(toolErrorText(error));
      return 1;
    }

    io.err(`Error while executing config command with args '${args.join(" ")}'`);
    io.err(formatError(error, options));
    return 1;
  }
}

interface ToolContext {
  readonly options: ToolOptions;
  readonly services: Services;
  readonly io: Io;
}

async function runAction(
  request: ConfigCommand,
  { options, services, io }: ToolContext,
): Promise<number> {
  const file = options.text("command-config");
  // Read the file first, so that a missing file is a NoSuchFileException and not a usage error.
  if (file !== undefined) await services.readText(file);
  const settings = await readClientSettings(file, { services, io });

  const { action, types, names } = request;
  if (action === "alter" && types.length !== names.length) {
    throw new Error("An entity name must be specified for every entity type");
  }
  const changes = action === "alter" ? await changedConfigs(options, services) : undefined;
  const controllers = options.text("bootstrap-controller");

  const servers = controllers ?? options.text("bootstrap-server") ?? "";
  const endpoints = controllers === undefined ? "brokers" : "controllers";
  // A cross-check would hide a stale broker, whose settings an operator may need.
  const namesBroker =
    (types[0] === "brokers" || types[0] === "broker-loggers") && Boolean(names[0]);
  const cluster = await (namesBroker
    ? services.connect(servers, { ...settings, endpoints })
    : connectCluster(services, servers, { ...settings, endpoints }));
  try {
    await withApiName("Metadata", cluster.refresh([]));
    if (changes === undefined)
      return await describe(request, { cluster, isAll: options.has("all"), io });

    await alter(new ToolAdmin(cluster), { types, names }, { changes, io });
    return 0;
  } finally {
    cluster.close();
  }
}

async function describe(
  { types, names }: ConfigCommand,
  { cluster, isAll, io }: { readonly cluster: Cluster; readonly isAll: boolean; readonly io: Io },
): Promise<number> {
  const admin = new ToolAdmin(cluster);
  const [type = "topics"] = types;
  if (type === "users" || type === "clients" || type === "ips") {
    await describeQuotas(admin, { types, names }, io);
    const isUsersOnly = types.length === 1 && type === "users";
    return isUsersOnly && !names.includes("") ? describeScram(admin, names, io) : 0;
  }
  return describeResources({ type, name: names[0], isAll }, { admin, cluster, io });
}

function formatError(error: Error, options: ToolOptions): string {
  if ("path" in error && "code" in error && error.code === "ENOENT") {
    return `java.nio.file.NoSuchFileException: ${String(error.path)}`;
  }
  if (!(error instanceof ProtocolError)) return toolErrorText(error);
  // Kafka reports an API that a controller does not support as an unsupported endpoint type.
  const isWrongEndpoint =
    error.code === "UNSUPPORTED_VERSION" && options.has("bootstrap-controller");
  return isWrongEndpoint
    ? javaExecutionException("UNSUPPORTED_ENDPOINT_TYPE", NOT_FOR_CONTROLLERS)
    : javaExecutionException(error.code, error.message);
}

const NOT_FOR_CONTROLLERS =
  "This Admin API is not yet supported when communicating directly with the controller quorum.";
