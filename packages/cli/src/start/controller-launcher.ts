import type { ControllerLauncher, ControllerProperties } from "@naru/broker/tools";
import { messageOf } from "@naru/runtime";
import {
  CONTROLLER_HEAP,
  KafkaHome,
  propertiesText,
  writeIfChanged,
} from "../local-cluster/kafka-home.ts";

/** Base name of the controller's config and log files. Kafka ignores plain files in `log.dirs`. */
const FILE_BASENAME = "naru-controller";
const HEADER =
  "# Overwritten by every 'naru start'. Change the node's own configuration instead.\n";

/** Runs the Apache Kafka controller of a combined node. */
export class KafkaControllerLauncher implements ControllerLauncher {
  readonly signal: AbortSignal;
  readonly #kafka: KafkaHome;
  #description = "";

  /** Locates Java and Apache Kafka. Rejects with installation instructions if one is missing. */
  static async find(
    home: string | undefined,
    signal: AbortSignal,
  ): Promise<KafkaControllerLauncher> {
    const kafka = await KafkaHome.find(home).catch((cause: unknown) => {
      const reason =
        "A node with several voters runs an Apache Kafka controller beside the broker.";
      throw new Error(`${reason}\n${messageOf(cause)}`, { cause });
    });
    return new KafkaControllerLauncher(kafka, signal);
  }

  private constructor(kafka: KafkaHome, signal: AbortSignal) {
    this.#kafka = kafka;
    this.signal = signal;
  }

  /** A line for the startup banner with the controller's version, process ID and log file. */
  get description(): string {
    return this.#description;
  }

  launch(
    dataDir: string,
    properties: ControllerProperties,
  ): ReturnType<ControllerLauncher["launch"]> {
    const file = `${dataDir}/${FILE_BASENAME}.properties`;
    const logFile = `${dataDir}/${FILE_BASENAME}.log`;
    const { values, variables } = withSecretsInVariables(properties);
    writeIfChanged(file, HEADER + propertiesText(values));
    const env = { ...process.env, ...variables };
    const java = this.#kafka.start(file, { heap: CONTROLLER_HEAP, env });
    this.#description = `The controller is Apache Kafka ${this.#kafka.version}, in process ${java.pid}. It logs to ${logFile}.`;
    return {
      exited: java.describeExit("The controller", logFile),
      stop: (graceMs) => java.stop(graceMs),
    };
  }
}

/** Replaces each secret with a placeholder that Kafka resolves from its environment (KIP-887). */
function withSecretsInVariables({ values, secrets }: ControllerProperties): {
  readonly values: Record<string, string>;
  readonly variables: Record<string, string>;
} {
  const secretVariables = Object.keys(secrets).map(
    (key, index) => [key, `NARU_SECRET_${index}`] as const,
  );
  return {
    values: {
      ...values,
      "config.providers": "env",
      "config.providers.env.class": "org.apache.kafka.common.config.provider.EnvVarConfigProvider",
      ...Object.fromEntries(secretVariables.map(([key, name]) => [key, `\${env:${name}}`])),
    },
    variables: Object.fromEntries(secretVariables.map(([key, name]) => [name, secrets[key]!])),
  };
}
