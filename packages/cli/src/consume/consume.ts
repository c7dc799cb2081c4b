import type { ConsumerRecord } from "@naru/client";
import type { Io } from "../io.ts";
import { Progress } from "../progress.ts";
import { withCluster, type Services } from "../services.ts";
import type { ConsumeOptions } from "./consume-options.ts";
import { jsonRecord } from "./json-record.ts";
import { readTopic } from "./read-topic.ts";
import { recordFormat } from "./record-format.ts";

/** Runs `consume`. Returns 1 if reading fails, or if the requested records were not all printed. */
export async function consume(
  options: ConsumeOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const format = options.json ? jsonRecord : recordFormat(options.format, options.encoding);
  if (typeof format === "string") {
    io.err(format);
    return 1;
  }

  const { stop } = services;
  const { clock } = services.runtime;
  const progress = new Progress(io, clock, "Read");
  const write = async (records: readonly ConsumerRecord[]): Promise<number> => {
    for (const { partition, key, value } of records) {
      progress.count(partition, (key?.length ?? 0) + (value?.length ?? 0));
    }
    await io.write(Buffer.concat(records.map(format)));
    return io.outputEnded.aborted ? 0 : records.length;
  };

  const problem = await withCluster(services, options, async (cluster, settings) => {
    const decode =
      options.decode || options.schemaRegistry !== undefined
        ? await (
            await import("./decode-records.ts")
          ).recordDecoder(options.schemaRegistry, settings, io)
        : undefined;
    return readTopic(
      { cluster, options, settings, stop, io },
      decode ? (records) => decode(records).then(write) : write,
    );
  });

  if (problem !== undefined) {
    io.err(problem);
    return 1;
  }

  progress.finish(options.topic);
  return 0;
}
