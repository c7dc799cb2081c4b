import * as fs from "node:fs";
import { isIP } from "node:net";
import { isLoopbackHost, readIdentity, type Voter } from "@naru/broker/tools";
import type { KafkaOptions } from "@naru/client";
import { messageOf } from "@naru/runtime";
import type { JavaProcess } from "../local-cluster/java-process.ts";
import { CONTROLLER_HEAP, propertiesText, type KafkaHome } from "../local-cluster/kafka-home.ts";
import { addressText } from "../name-of.ts";
import type { LocalController } from "./quorum-directory.ts";
import { propertiesOf, type SettingsContext } from "./quorum-settings.ts";
import { withLeader, type QuorumLeader } from "./with-leader.ts";

const LISTENER = "CONTROLLER";
const RETRY_BACKOFF_MS = 200;
/** Interval between progress messages while a step is being retried. */
const PROGRESS_INTERVAL_MS = 20_000;

/** The context shared by all steps of `quorum start`. */
export interface QuorumContext extends SettingsContext {
  readonly kafka: KafkaHome;
  /** How this command connects to the controllers. */
  readonly settings: KafkaOptions;
  /** The value of --join. */
  readonly join: string | undefined;
}

/** Runs Apache Kafka processes for a set of controllers in a quorum directory. */
export class KafkaControllers {
  readonly processes = new Map<number, JavaProcess>();
  /** The controller addresses, in the format of `controller.quorum.bootstrap.servers`. */
  readonly addresses: string;
  readonly #context: QuorumContext;
  readonly #controllers: readonly LocalController[];

  constructor(context: QuorumContext, controllers: readonly LocalController[]) {
    this.#context = context;
    this.#controllers = controllers;
    const { host } = context.directory.plan;
    const controllerAddresses = controllers.map(({ port }) => addressText({ host, port }));
    this.addresses = [
      ...(context.join === undefined ? [] : [context.join]),
      ...controllerAddresses,
    ].join();
  }

  /** Writes a controller's properties file and returns its path. */
  writeProperties({ nodeId, port }: LocalController): string {
    const { directory } = this.#context;
    const { host } = directory.plan;
    const dataDir = directory.dataDirOf({ nodeId });
    const text = propertiesText({
      "process.roles": "controller",
      "node.id": nodeId,
      "log.dirs": dataDir,
      listeners: `${LISTENER}://${addressText({ host: boundHost(host), port })}`,
      "advertised.listeners": `${LISTENER}://${addressText({ host, port })}`,
      "controller.listener.names": LISTENER,
      "controller.quorum.bootstrap.servers": this.addresses,
      ...propertiesOf(this.#context),
    });
    const file = `${dataDir}.properties`;
    const header = "# Overwritten by every 'naru quorum start'. Use --set to change a property.\n";
    fs.writeFileSync(file, header + text, { mode: 0o600 });
    return file;
  }

  start(): void {
    for (const controller of this.#controllers) {
      const file = this.writeProperties(controller);
      this.processes.set(
        controller.nodeId,
        this.#context.kafka.start(file, { heap: CONTROLLER_HEAP }),
      );
    }
  }

  /**
   * Runs a step against the quorum leader and retries it indefinitely, since other machines may
   * start much later. Rejects on Ctrl-C, or if a local controller exits.
   */
  async retryOnLeader<T>(
    waitLabel: string,
    step: (leader: QuorumLeader) => T | Promise<T>,
  ): Promise<T> {
    const { services, io, settings } = this.#context;
    const { clock } = services.runtime;
    const addresses = this.addresses.split(",");

    let reportedMs = clock.monotonicMs();
    for (let attempt = 0; ; attempt += 1) {
      services.stop.throwIfAborted();
      for (const [nodeId, { isRunning }] of this.processes) {
        if (!isRunning) throw new Error(await this.describeExit(nodeId));
      }

      try {
        const controllers = addresses[attempt % addresses.length]!;
        return await withLeader(services, { controllers, settings }, step);
      } catch (error) {
        if (clock.monotonicMs() - reportedMs >= PROGRESS_INTERVAL_MS) {
          io.err(`Still waiting for ${waitLabel}. ${messageOf(error)}`);
          reportedMs = clock.monotonicMs();
        }
      }

      await clock.after(RETRY_BACKOFF_MS);
    }
  }

  /** Resolves to a message about a controller's exit, once its process has exited. */
  describeExit(nodeId: number): Promise<string> {
    const log = `${this.#context.directory.dataDirOf({ nodeId })}.log`;
    return this.processes.get(nodeId)!.describeExit(`Controller ${nodeId}`, log);
  }

  async stop(): Promise<void> {
    await Promise.all(Array.from(this.processes.values(), (java) => java.stop()));
  }
}

/** Returns the voter ID, directory ID and endpoint of a formatted controller. */
export function voterOf(
  { services, directory }: QuorumContext,
  controller: LocalController,
): Voter {
  const identity = readIdentity(services.runtime, directory.dataDirOf(controller));
  return {
    voterId: controller.nodeId,
    voterDirectoryId: identity?.directoryId ?? "",
    endpoints: [{ name: LISTENER, host: directory.plan.host, port: controller.port }],
  };
}

/** Returns the host to bind. A host name binds all interfaces, as it may resolve to loopback. */
export function boundHost(host: string): string {
  return isLoopbackHost(host) || isIP(host) !== 0 ? host : "";
}
