import type { ConsumerRecord, Kafka, TopicPartition } from "@naru/client";
import { agentProcesses } from "@naru/lab/node";
import * as lab from "@naru/lab/tools";
import { messageOf } from "@naru/runtime";
import { importUserModule } from "../import-user-module.ts";
import type { Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import {
  checkExclusiveFlags,
  bytesMaxOf,
  checkMinimum,
  durationOf,
  rateOf,
  rejectFlag,
} from "./flag-values.ts";
import { settingsInArgument } from "./user-settings.ts";
import { interruptible } from "./interruptible.ts";
import type { SizeOptions } from "./lab-options.ts";
import { requireTopic } from "./require-topic.ts";
import { requireConfirmation, openEnvironment, type LabEnvironment } from "./lab-environment.ts";

const HANDLER_THREADS_MAX = 4_096;
/** The fractions of --time for each handler concurrency step and for the partition benchmark. */
const [HANDLER_STEP_SHARE, PARTITION_SHARE] = [1 / 20, 1 / 6];

/** Runs `lab size`: measures the inputs that were not given as flags, and prints the sizing. */
export const size = interruptible<SizeOptions>(async (options, services, io) => {
  const { group, handler, perServer, headroom } = options;
  checkExclusiveFlags({ group, "per-server": perServer });
  checkExclusiveFlags({ handler, "per-server": perServer });
  if ((group ?? handler ?? perServer) === undefined) {
    throw new Error(
      "the processing rate of one server is unknown. Specify --group, --handler or --per-server.",
    );
  }
  if (!/^\d+(\.\d+)? ?%?$/.test(headroom))
    rejectFlag("headroom", headroom, "a percentage such as 20");
  checkMinimum("threads", options.threads, 1);
  if (checkMinimum("concurrency", options.concurrency, 1) !== undefined && group === undefined)
    throw new Error("--concurrency describes the members of a group, and requires --group.");

  const { singleThreaded, ...terms } = await withKafka(services, options, (kafka) =>
    new SizingInputs({ options, kafka, services, io }).gather(),
  );

  if (options.json) {
    const ifSingleThreaded = singleThreaded && {
      ...singleThreaded,
      ...lab.sizeTopic(singleThreaded),
    };
    const peak = terms.peak && {
      ...terms.peak,
      ...lab.sizeTopic({ ...terms, arriving: terms.peak.recordsPerSecond }),
    };
    io.out(JSON.stringify({ ...terms, ...lab.sizeTopic(terms), ifSingleThreaded, peak }));
    return 0;
  }

  const linesOf = (scenario: lab.SizeTerms): string[] => [
    ...lab.sizeLines(scenario),
    ...lab.peakLines(scenario, terms.peak, services.runtime.clock.nowMs()),
    ...lab.busiestPartitionLines(scenario, terms.busiestPartition),
  ];
  const lines =
    singleThreaded === undefined
      ? linesOf(terms)
      : [
          `If each server already runs ${terms.threadsPerServer} threads:`,
          ...linesOf(terms),
          "",
          `If each member is one thread, and a server will run ${terms.threadsPerServer} (--concurrency 1):`,
          ...linesOf(singleThreaded),
        ];
  for (const line of lines) io.out(line);
  return 0;
});

interface Inputs extends lab.SizeTerms {
  readonly busiestPartition: lab.BusiestPartition | undefined;
  /** Set only if the incoming rate was measured. */
  readonly peak: lab.Peak | undefined;
  /** The second reading of a group whose concurrency is unknown. */
  readonly singleThreaded: lab.SizeTerms | undefined;
}

interface SizingContext {
  readonly options: SizeOptions;
  /** The client, which connects only if an input must be measured. */
  readonly kafka: Kafka;
  readonly services: Services;
  readonly io: Io;
}

interface ServerCapacity {
  readonly rate: lab.Rate;
  readonly threads: number;
  /** The rate if each measured member is one thread. Set only if that is unknown. */
  readonly singleThreadedRate?: lab.Rate | undefined;
}

class SizingInputs {
  readonly #context: SizingContext;
  readonly #timeMs: number;
  #sample: ConsumerRecord[] | undefined;
  #hour: Promise<lab.BusiestHour | undefined> | undefined;

  constructor(context: SizingContext) {
    this.#context = context;
    this.#timeMs = durationOf("time", context.options.time);
  }

  async gather(): Promise<Inputs> {
    const { options } = this.#context;
    const perPartitionFlag = rateOf("per-partition", options.perPartition);
    const { perSecond: arrivalRate, unit } =
      rateOf("rate", options.rate) ?? (await this.#arrivalRate());
    await using environment =
      unit === "bytes" && perPartitionFlag === undefined ? await this.#environment() : undefined;
    if (environment === undefined && options.set.length > 0) {
      rejectFlag(
        "set",
        options.set[0]!,
        "--set only when a partition is measured, which requires a --rate in bytes and no --per-partition",
      );
    }
    await this.#confirm(environment);
    const server = await this.#serverCapacity();
    const perServer = await this.#convert(server.rate, unit);
    const perPartition =
      environment === undefined
        ? perPartitionFlag && (await this.#convert(perPartitionFlag, unit))
        : await this.#partitionWriteRate(environment);

    const terms: lab.SizeTerms = {
      unit,
      arriving: arrivalRate,
      headroomPercent: Number.parseFloat(options.headroom),
      perServer,
      threadsPerServer: server.threads,
      perPartition,
    };
    const singleThreaded = server.singleThreadedRate && {
      ...terms,
      perServer: await this.#convert(server.singleThreadedRate, unit),
    };
    const peak = options.rate === undefined ? (await this.#busiestHour())?.peak : undefined;
    return { ...terms, singleThreaded, peak, busiestPartition: await this.#busiestPartition() };
  }

  #busiestHour(): Promise<lab.BusiestHour | undefined> {
    const { kafka, services } = this.#context;
    const query = { nowMs: services.runtime.clock.nowMs(), signal: services.stop };
    this.#hour ??= this.#partitions("the incoming rate. Alternatively, specify --rate").then(
      (partitions) => lab.busiestHour(kafka.admin(), partitions, query),
    );
    return this.#hour;
  }

  async #busiestPartition(): Promise<lab.BusiestPartition | undefined> {
    const { options, services, io } = this.#context;
    if (options.topic === undefined) return undefined;
    try {
      return (await this.#busiestHour())?.busiestPartition;
    } catch (error) {
      services.stop.throwIfAborted();
      io.err(`The load per partition was not checked: ${messageOf(error)}`);
      return undefined;
    }
  }

  async #arrivalRate(): Promise<lab.Rate> {
    const { options, services, io } = this.#context;
    const nowMs = services.runtime.clock.nowMs();
    const hour = await this.#busiestHour();
    if (hour === undefined)
      throw new Error(
        `topic ${options.topic} has no records from the last day. Specify the rate instead, as in --rate 100/s.`,
      );
    io.err(
      `${options.topic} was busiest in the ${lab.durationText(hour.spanMs)} that began ${lab.durationText(nowMs - hour.fromMs)} ago.`,
    );
    return { perSecond: hour.recordsPerSecond, unit: "records" };
  }

  /** Opens the cluster under test. --topic implies an existing cluster, by default on localhost. */
  async #environment(): Promise<LabEnvironment> {
    const { options, services, io } = this.#context;
    const usesLocalhost = options.topic !== undefined && options.commandConfig === undefined;
    const bootstrapServer =
      options.bootstrapServer ?? (usesLocalhost ? "localhost:9092" : undefined);
    const environment = await openEnvironment({ ...options, bootstrapServer }, services, io);
    for (const line of lab.alignColumns(environment.facts)) io.err(line);
    return environment;
  }

  async #confirm(environment: LabEnvironment | undefined): Promise<void> {
    const { options, services, io } = this.#context;
    const warnings = [];
    if (options.handler !== undefined) {
      warnings.push(
        `${options.handler} will be called many times with each record, and its side effects are real.`,
      );
    }
    if (environment !== undefined && environment.cluster.own === undefined) {
      warnings.push(
        "The lab will write to one temporary partition at maximum speed for " +
          `${lab.durationText(this.#timeMs * PARTITION_SHARE)}.`,
      );
    }
    if (warnings.length > 0) await requireConfirmation(warnings.join("\n"), options, services, io);
  }

  async #serverCapacity(): Promise<ServerCapacity> {
    const { group, handler, perServer, threads = 1 } = this.#context.options;
    const groupCapacity = group === undefined ? undefined : await this.#measureGroup(group);
    if (handler === undefined)
      return groupCapacity ?? { rate: rateOf("per-server", perServer)!, threads };
    const handlerCapacity = await this.#measureHandler(handler);
    if (groupCapacity === undefined) return handlerCapacity;
    // The group gives the rate per thread, and the handler gives the useful threads per server.
    const perSecond = Math.min(
      handlerCapacity.rate.perSecond,
      (groupCapacity.rate.perSecond / groupCapacity.threads) * handlerCapacity.threads,
    );
    return { ...handlerCapacity, rate: { perSecond, unit: "records" } };
  }

  async #measureGroup(groupId: string): Promise<ServerCapacity> {
    const { options, kafka, services, io } = this.#context;
    const partitions = await this.#partitions("a group");
    io.err(
      `Watching the commits of ${groupId} for ${lab.durationText(this.#timeMs)} (--time). ` +
        "The group must be running and have lag, or its maximum rate cannot be measured.",
    );
    if (options.handler === undefined)
      io.err(
        "To skip the wait, replace --group with a known rate, as in --per-server 30/s --threads 100.",
      );
    const { perMember, laggingCount, membersPerServer } = await lab.watchGroup(kafka.admin(), {
      groupId,
      partitions,
      watchMs: this.#timeMs,
      clock: services.runtime.clock,
      signal: services.stop,
    });

    // Brokers do not know a member's concurrency. Unless it is given, the first reading assumes
    // that the members run all of --threads already, which never overstates a server's rate.
    const threadsFlag = options.handler === undefined ? options.threads : undefined;
    const concurrency = options.concurrency ?? Math.max(1, (threadsFlag ?? 1) / membersPerServer);
    const threads = threadsFlag ?? membersPerServer * concurrency;
    const isAmbiguous = options.concurrency === undefined && concurrency > 1;
    const assumed = `${lab.figureText(concurrency)}${isAmbiguous ? " or 1" : ""}`;
    io.err(
      `${lab.countText(laggingCount, "member")} lagged, at ${lab.figureText(perMember)} records/s each. ` +
        `Assuming a concurrency of ${assumed} per member (--concurrency).`,
    );

    return {
      rate: { perSecond: (perMember / concurrency) * threads, unit: "records" },
      threads,
      singleThreadedRate: isAmbiguous
        ? { perSecond: perMember * threads, unit: "records" }
        : undefined,
    };
  }

  async #measureHandler(file: string): Promise<ServerCapacity> {
    const { options, services, io } = this.#context;
    const { stop: signal } = services;
    const records = await this.#sampleRecords("a handler");
    const { default: exported } = await importUserModule<{ default?: { default?: unknown } }>(file);
    // A CommonJS module compiled from TypeScript nests its default export.
    const handler: unknown = exported?.default ?? exported;
    if (typeof handler !== "function")
      rejectFlag("handler", file, "a module whose default export is a function");

    let count = 0;
    // Call the handler with the same arguments as a listener would.
    const call = (): unknown => {
      const record = Object.assign(records[count++ % records.length]!, { attempt: 1, signal });
      return handler(record.value?.toString() ?? "", record);
    };

    const { threads, callsPerSecond } = await lab.handlerLimit(call, {
      clock: services.runtime.clock,
      signal,
      stepMs: this.#timeMs * HANDLER_STEP_SHARE,
      threadsMax: options.threads ?? HANDLER_THREADS_MAX,
      onStep: (step) =>
        io.err(
          `${String(step.threads).padStart(5)} concurrent: ${lab.figureText(step.callsPerSecond)}/s`,
        ),
    });
    if (threads === HANDLER_THREADS_MAX)
      io.err("The handler's throughput did not level off. Check that it awaits the real service.");
    return { rate: { perSecond: callsPerSecond, unit: "records" }, threads };
  }

  /**
   * Measures one partition's write rate in bytes per second. Uses the replication factor and sample
   * records of --topic, if given.
   */
  async #partitionWriteRate({ cluster }: LabEnvironment): Promise<number> {
    const { options, kafka, services } = this.#context;
    const topic =
      options.topic === undefined ? undefined : await kafka.admin().describeTopic(options.topic);
    const sample =
      topic === undefined ? [] : await this.#sampleRecords("a partition").catch(() => []);
    const values = sample.flatMap(({ value }) => (value === null ? [] : [value]));

    const settingArgs = [
      `replication.factor=${topic?.partitions[0]?.replicas.length ?? 3}`,
      ...options.set,
      "partitions=1",
    ];
    const settings = lab.layeredSettings(settingArgs.flatMap(settingsInArgument));

    using agents = agentProcesses(services.runtime.clock, 1);
    const payloads = values.length > 0 ? values : lab.jsonOrders();
    const bench = new lab.SpeedBench({
      cluster,
      agents,
      payloads,
      bytesMax: bytesMaxOf(options),
      signal: services.stop,
    });
    return (await bench.intake(settings, this.#timeMs * PARTITION_SHARE)).bytesPerSecond;
  }

  async #convert({ perSecond, unit }: lab.Rate, targetUnit: lab.Rate["unit"]): Promise<number> {
    if (unit === targetUnit) return perSecond;
    const records = await this.#sampleRecords(
      "the record size. Alternatively, specify all rates in the same unit",
    );
    const bytes =
      lab.sum(records.map(({ key, value }) => (key?.length ?? 0) + (value?.length ?? 0))) /
      records.length;
    return targetUnit === "bytes" ? perSecond * bytes : perSecond / bytes;
  }

  async #sampleRecords(subject: string): Promise<ConsumerRecord[]> {
    const { kafka, services } = this.#context;
    this.#sample ??= await lab.newestRecords(kafka, await this.#partitions(subject), services.stop);
    return this.#sample;
  }

  async #partitions(subject: string): Promise<TopicPartition[]> {
    const { options, kafka, services } = this.#context;
    if (options.topic === undefined) throw new Error(`--topic is required to measure ${subject}.`);
    await requireTopic(kafka.admin(), options.topic, options, services);
    return lab.ledPartitions(kafka.admin(), [options.topic]);
  }
}
