import { KafkaStreams, type StreamsOptions } from "@naru/streams";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import type { Application } from "./application.ts";
import { SimulatedFiles } from "./simulated-files.ts";

const CLOSE_TIMEOUT_MS = 5_000;

/** A machine that runs at most one instance of an application. */
export class StreamsMachine {
  readonly name: string;
  readonly files = new SimulatedFiles();
  streams: KafkaStreams | undefined;
  /** The changes to the application with which the next instance starts. */
  changes: readonly string[] = [];
  readonly #cluster: SimulatedCluster;
  readonly #application: Application;
  readonly #options: StreamsOptions;

  constructor(
    name: string,
    cluster: SimulatedCluster,
    application: Application,
    options: StreamsOptions,
  ) {
    this.name = name;
    this.#cluster = cluster;
    this.#application = application;
    this.#options = { ...options, openStorage: this.files.open };
  }

  start(): void {
    if (this.streams !== undefined) return;
    const kafka = this.#cluster.kafka(this.name, { requestTimeoutMs: 4_000 });
    const builder = this.#application.builder(kafka.runtime, this.changes);
    const streams = (this.streams = new KafkaStreams(kafka, builder, this.#options));
    streams.start().catch(() => {});
    streams.ended.catch((error: Error & { code?: string }) => {
      if (this.streams !== streams) return;
      if (error.code !== "STORE_FAILED")
        this.#cluster.failures.push(`${this.name} has ended by itself: ${error.stack}`);
      this.kill();
    });
  }

  kill(): void {
    this.streams = undefined;
    this.#cluster.kill(this.name);
  }

  async close(): Promise<void> {
    const { clock } = this.#cluster.sim;
    const closeTimer = clock.schedule(CLOSE_TIMEOUT_MS + 100, () =>
      this.#cluster.failures.push(`${this.name}: close has not ended in time`),
    );
    await Promise.race([
      this.streams?.close({ timeoutMs: CLOSE_TIMEOUT_MS }),
      clock.after(2 * CLOSE_TIMEOUT_MS),
    ]);
    closeTimer.cancel();
    this.kill();
  }
}
