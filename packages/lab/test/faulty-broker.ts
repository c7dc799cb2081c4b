import { startBroker } from "@naru/broker";
import { FrameCollector } from "@naru/connection";
import { GB, LocalAgent, SpeedBench, type LabCluster, type SpeedBenchParts } from "@naru/lab/tools";
import {
  apis,
  Reader,
  readRecords,
  RecordBatch,
  requestHeaderVersion,
  Writer,
  type LogRecord,
} from "@naru/protocol";
import { decodeProduceRequest, encodeProduceRequest } from "@naru/protocol/messages/produce";
import { decodeRequestHeader, encodeRequestHeader } from "@naru/protocol/messages/request-header";
import type { Connection, Receiver } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { batchOf } from "@naru/harness/wire/topic";

/** A broker in virtual time, behind a proxy that delays requests and rewrites produced batches. */
export class FaultyBroker {
  readonly sim = simulatedRuntime({ seed: 1, networkLatencyMsMax: 0, diskLatencyMsMax: 0 });
  readonly cluster: LabCluster = { access: { bootstrapServers: "faulty:9092" }, runtime: this.sim };
  /** Delay before the proxy forwards each Produce request. */
  delayMs = 20;
  /** Delay before the proxy forwards each Fetch request. */
  fetchDelayMs = 0;
  /** Returns how many copies of the n-th record are written. It is acknowledged regardless. */
  copiesOf: (number: number) => number = () => 1;
  /** Number of records with a value that have been produced. */
  recordCount = 0;
  #stalledUntilMs = 0;

  static async start(): Promise<FaultyBroker> {
    const faulty = new FaultyBroker();
    const { sim } = faulty;
    const config = {
      "advertised.listeners": "PLAINTEXT://faulty:9092",
      "offsets.topic.num.partitions": 1,
    };
    await sim.run(
      startBroker({ runtime: sim, host: "localhost", port: 9092, config, insecureListen: true }),
    );
    await sim.run(
      sim
        .node("faulty")
        .network.listen({ host: "faulty", port: 9092 }, (client) => faulty.#accept(client)),
    );
    return faulty;
  }

  /** Returns the dependencies that the lab needs to run a load on this broker. */
  benchOptions(changes: Partial<SpeedBenchParts> = {}): SpeedBenchParts {
    const { sim, cluster } = this;
    const originMs = sim.clock.nowMs() - sim.clock.monotonicMs();
    const agent = () =>
      new LocalAgent({ runtime: sim, nowMs: () => originMs + sim.clock.monotonicMs() });
    const agents = { producing: [agent()], consuming: [agent(), agent()] };
    const { signal } = new AbortController();
    return { cluster, agents, payloads: [new Uint8Array(1_024)], bytesMax: GB, signal, ...changes };
  }

  bench(changes?: Partial<SpeedBenchParts>): SpeedBench {
    return new SpeedBench(this.benchOptions(changes));
  }

  /** Stalls all requests for `ms`. */
  stall(ms: number): void {
    this.#stalledUntilMs = this.sim.clock.monotonicMs() + ms;
  }

  #accept(client: Connection): Receiver {
    const { clock, network } = this.sim;
    let broker = network.connect(
      { host: "localhost", port: 9092, timeoutMs: 1_000 },
      {
        receiveInto: () => undefined,
        received: (bytes) => void client.write([new Uint8Array(bytes)]),
        drained() {},
        closed: () => client.destroy(),
      },
    );
    const frames = new FrameCollector((frame) => {
      const { chunks, delayMs } = this.#rewrite(new Uint8Array(frame));
      const delay = clock.after(Math.max(delayMs, this.#stalledUntilMs - clock.monotonicMs()));
      broker = Promise.all([broker, delay]).then(([connection]) => {
        connection.write(chunks);
        return connection;
      });
    });
    return {
      receiveInto: () => frames.free,
      received: (bytes) => frames.add(bytes),
      drained() {},
      closed: () => void broker.then((connection) => connection.destroy()),
    };
  }

  #rewrite(frame: Uint8Array): { chunks: readonly Uint8Array[]; delayMs: number } {
    const peek = new Reader(frame);
    const [key, version] = [peek.int16("key"), peek.int16("version")];
    const writer = new Writer();
    if (key !== apis.Produce.key) {
      writer.int32(frame.length);
      return {
        chunks: [...writer.finish(), frame],
        delayMs: key === apis.Fetch.key ? this.fetchDelayMs : 0,
      };
    }
    const reader = new Reader(frame);
    const headerVersion = requestHeaderVersion(apis.Produce, version);
    const frameStart = writer.beginFrame();
    encodeRequestHeader(writer, decodeRequestHeader(reader, headerVersion), headerVersion);
    const request = decodeProduceRequest(reader, version);
    for (const partition of request.topicData.flatMap(({ partitionData }) => partitionData)) {
      const kept = readRecords(RecordBatch.at(partition.records!)).flatMap((record) =>
        this.#copies(record),
      );
      // A batch cannot be empty.
      partition.records = batchOf(
        kept.length > 0 ? kept : [{ timestamp: 1, key: null, value: null }],
      );
    }
    encodeProduceRequest(writer, request, version);
    writer.endFrame(frameStart);
    return { chunks: writer.finish(), delayMs: this.delayMs };
  }

  #copies({ timestamp, key, value }: LogRecord) {
    const length = value === null ? 1 : this.copiesOf(++this.recordCount);
    return Array.from({ length }, () => ({ timestamp, key, value }));
  }
}
