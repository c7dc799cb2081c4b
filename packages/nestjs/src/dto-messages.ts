import { parseExact } from "@naru/client/parts";
import { Reject, type KafkaListenerOptions, type ListenerRecord } from "@naru/listener";
import { ValidationPipe, type PipeTransform } from "@nestjs/common";
import { jsonOptions } from "./listener-decorator.ts";
import { isUserClass, type Parameter } from "./unparsed-messages.ts";

type Handler = (message: unknown, record: unknown) => unknown;

/** Returns whether a method takes a DTO, or only fields, which Nest reads before any pipe runs. */
export function takesJson(
  payloads: readonly Parameter[],
  sharedPipes: readonly unknown[],
): boolean {
  const takesFields = payloads.length > 0 && payloads.every(({ data }) => typeof data === "string");
  return takesFields || payloads.some((each) => takesDto(each, sharedPipes));
}

/** Returns whether a parameter is a class, and has no pipe that may parse the message itself. */
function takesDto(parameter: Parameter, sharedPipes: readonly unknown[]): boolean {
  const { data, metatype, pipes = [] } = parameter;
  return (
    typeof data !== "string" &&
    isUserClass(metatype) &&
    [...sharedPipes, ...pipes].every(
      (pipe) => (pipe as PipeTransform).transform === ValidationPipe.prototype.transform,
    )
  );
}

/** Parses the messages of untyped topics before a handler's guards run, unless `json` is set. */
export function parsingHandler(handler: Handler, declaration: KafkaListenerOptions): Handler {
  if (jsonOptions.has(declaration)) return handler;

  const typedTopics = [declaration.topics]
    .flat()
    .flatMap((each) => (typeof each === "object" && "name" in each ? each.name : []));

  return async (message, record) => {
    const isText =
      typeof message === "string" && !typedTopics.includes((record as ListenerRecord).topic);
    return handler(isText ? parse(message, record as ListenerRecord) : message, record);
  };
}

function parse(message: string, { topic, partition, offset, value }: ListenerRecord): unknown {
  if (value === null) return null;

  try {
    return parseExact(message);
  } catch (cause) {
    throw new Reject(
      `${topic}-${partition} at offset ${offset}: the value cannot be deserialized. ${String(cause)}`,
      { cause },
    );
  }
}
