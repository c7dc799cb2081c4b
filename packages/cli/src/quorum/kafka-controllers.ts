import * as fs from "node:fs";
import { isIP } from "node:net";
import { isLoopbackHost, readIdentity, type Voter } from "@naru/broker/tools";
import type { KafkaOptions } from "@naru/client";
import { messageOf } from "@naru/runtime";
import type { JavaProcess } from "../local-cluster/java-process.ts";
import { CONTROLLER_HEAP, propertiesText, type KafkaHome } from "../local-cluster/kafka-home.ts";
import { addressText } from "../name-of.ts";
import type { LocalController } from "./quorum-directory.ts";
import { propertiesOf, type SettingsSite } from "./quorum-settings.ts";
import { withLeader, type QuorumLeader } from "./with-leader.ts";

const LISTENER = "CONTROLLER";
const TRY_AGAIN_MS = 200;
/** How often a step that does not succeed says what it waits for. */
const TELL_EVERY_MS = 20_000;

/** What every step of `quorum start` works with. */
export interface QuorumSite extends SettingsSite {
  readonly kafka: KafkaHome;
  /** How this command connects to the controllers. */
  readonly settings: KafkaOptions;
  /** --join */
  readonly join: string | undefined;
}

/** Processes of Apache Kafka for some controllers of a quorum's folder. */
export class KafkaControllers {
  readonly running = new Map<number, JavaProcess>();
  /** As `controller.quorum.bootstrap.servers` has them. */
  readonly addresses: string;
  readonly #site: QuorumSite;
  readonly #controllers: readonly LocalController[];

  constructor(site: QuorumSite, controllers: readonly LocalController[]) {
    this.#site = site;
    this.#controllers = controllers;
    const { host } = site.folder.plan;
    const own = controllers.map(({ port }) => addressText({ host, port }));
    this.addresses = [...(site.join === undefined ? [] : [site.join]), ...own].join();
  }

  /** Writes the settings of a controller, and returns their file. */
  writeProperties({ nodeId, port }: LocalController): string {
    const { folder } = this.#site;
    const { host } = folder.plan;
    const dataDir = folder.dataDirOf({ nodeId });
    const text = propertiesText({
      "process.roles": "controller",
      "node.id": nodeId,
      "log.dirs": dataDir,
      listeners: `${LISTENER}://${addressText({ host: boundHost(host), port })}`,
      "advertised.listeners": `${LISTENER}://${addressText({ host, port })}`,
      "controller.listener.names": LISTENER,
      "controller.quorum.bootstrap.servers": this.addresses,
      ...propertiesOf(this.#site),
    });
    const file = `${dataDir}.properties`;
    const header = "# Overwritten by every 'naru quorum start'. Use --set to change a property.\n";
    fs.writeFileSync(file, header + text, { mode: 0o600 });
    return file;
  }

  start(): void {
    for (const controller of this.#controllers) {
      const file = this.writeProperties(controller);
      this.running.set(controller.nodeId, this.#site.kafka.start(file, { heap: CONTROLLER_HEAP }));
    }
  }

  /**
   * Tries a step at the quorum's leader until it succeeds: the other machines may start much later.
   * Rejects on Ctrl-C, and when one of these controllers ends.
   */
  async atLeader<T>(what: string, step: (leader: QuorumLeader) => T | Promise<T>): Promise<T> {
    const { services, io, settings } = this.#site;
    const { clock } = services.runtime;
    const addresses = this.addresses.split(",");
    let toldMs = clock.monotonicMs();
    for (let attempt = 0; ; attempt += 1) {
      services.stop.throwIfAborted();
      for (const [nodeId, { isRunning }] of this.running) {
        if (!isRunning) throw new Error(await this.whenEnded(nodeId));
      }
      try {
        const controllers = addresses[attempt % addresses.length]!;
        return await withLeader(services, { controllers, settings }, step);
      } catch (error) {
        if (clock.monotonicMs() - toldMs >= TELL_EVERY_MS) {
          io.err(`Still waiting for ${what}. ${messageOf(error)}`);
          toldMs = clock.monotonicMs();
        }
      }
      await clock.after(TRY_AGAIN_MS);
    }
  }

  /** Resolves to a sentence about the end of a controller's process. */
  whenEnded(nodeId: number): Promise<string> {
    const log = `${this.#site.folder.dataDirOf({ nodeId })}.log`;
    return this.running.get(nodeId)!.describeExit(`Controller ${nodeId}`, log);
  }

  async stop(): Promise<void> {
    await Promise.all(Array.from(this.running.values(), (java) => java.stop()));
  }
}

/** A controller with a formatted folder, as the quorum knows it. */
export function voterOf({ services, folder }: QuorumSite, controller: LocalController): Voter {
  const identity = readIdentity(services.runtime, folder.dataDirOf(controller));
  return {
    voterId: controller.nodeId,
    voterDirectoryId: identity?.directoryId ?? "",
    endpoints: [{ name: LISTENER, host: folder.plan.host, port: controller.port }],
  };
}

/** A machine's own name often resolves to loopback there, so a name means all addresses. */
export function boundHost(host: string): string {
  return isLoopbackHost(host) || isIP(host) !== 0 ? host : "";
}
