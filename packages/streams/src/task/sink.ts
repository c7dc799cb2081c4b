import { recordHeaders, type SerdeContext, type Topic } from "@naru/client";
import { asBuffer, partitionOf } from "../bytes/bytes.ts";
import { isPromise, serializeSync } from "../bytes/codec.ts";
import { windowBytesOf } from "../bytes/windowed-serdes.ts";
import type { Process } from "../processors/node-context.ts";
import type { OutputRecord, StreamRecord } from "../stream-record.ts";
import { serdeFailure } from "../streams-error.ts";
import { topicName, type SinkNode } from "../topology/plan.ts";
import type { TaskErrorHandler } from "./error-handler.ts";
import type { TaskHost } from "./task-host.ts";

type SetHeader = NonNullable<SerdeContext["setHeader"]>;

/** Creates a sink node, which serializes records for a topic. */
export function createSink(
  node: SinkNode,
  host: TaskHost,
  errorHandler: TaskErrorHandler,
): Process {
  const { name, topic: target } = node;
  const sink = {
    name,
    failed: (error: unknown, record: StreamRecord) =>
      errorHandler.handle("production", name, record, error),
  };

  const writerFor = (topic: Topic): Process => {
    const fullName = topicName(host.settings.applicationId, node, topic);
    const serializer = (part: "key" | "value") => {
      const serde = host.wrapSerde(topic[part], node.isInternal ? undefined : "output");
      return (
        value: unknown,
        { headers }: StreamRecord,
        setHeader: SetHeader,
      ): OutputRecord["key"] => {
        if (value === null) return null;
        const context = { topic: fullName, isKey: part === "key", headers, setHeader };
        const payload = node.isInternal
          ? serializeSync(serde, value, context)
          : serde.serialize(value, context);
        // Prevents an unhandled rejection. The promise is awaited when the record is sent.
        if (isPromise(payload)) payload.catch(() => {});
        return payload;
      };
    };

    const serializeKey = serializer("key");
    const serializeValue = serializer("value");
    const partitionFor = partitionerFor(node, topic, fullName);

    return (record) => {
      try {
        const output: OutputRecord = {
          topic: fullName,
          partition: undefined,
          key: null,
          value: null,
          timestamp: record.timestamp,
          headers: record.headers.length === 0 ? undefined : record.headers,
          sink,
          record,
        };
        const setHeader = headerSetter(output);
        output.key = serializeKey(record.key, record, setHeader);
        output.value = serializeValue(record.value, record, setHeader);
        output.partition = partitionFor?.(record, output.key);
        host.send(output);
      } catch (error) {
        sink.failed(serdeFailure(fullName, error), record);
      }
    };
  };

  return typeof target === "function"
    ? (record) => writerFor(target(record.key, record.value, record))(record)
    : writerFor(target);
}

/** The headers are copied, because other sinks share those of the input record. */
function headerSetter(output: OutputRecord): SetHeader {
  return (name, value) => {
    const others = (output.headers ?? [])
      .filter(([key]) => key !== name)
      .map(([key, value]) => ({ key, value }));
    output.headers = recordHeaders(
      value === undefined ? others : [...others, { key: name, value }],
    );
  };
}

function partitionerFor(
  { partitioner, isInternal, ignoresWindows }: SinkNode,
  topic: Topic,
  name: string,
): ((record: StreamRecord, key: unknown) => OutputRecord["partition"]) | undefined {
  if (partitioner !== undefined)
    return ({ key, value }) =>
      (count) =>
        partitioner(name, key, value, count);
  const windowBytes = windowBytesOf(topic.key);
  if ((isInternal && !ignoresWindows) || windowBytes === 0) return undefined;
  // All windows of a key go to one partition.
  return (_, key) =>
    key === null
      ? undefined
      : (count) => partitionOf(asBuffer(key as Uint8Array).subarray(0, -windowBytes), count);
}
