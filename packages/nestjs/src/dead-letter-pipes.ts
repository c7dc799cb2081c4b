import { describeError } from "./describe-error.ts";

/** The key under which the listener decorators record their options for each method. */
const MARKS = Symbol.for("naru.listener.marks");

/** Returns whether a method has `@DltHandler`, in its own class or in a superclass. */
export function isDltHandler(object: object | null, method: string): boolean {
  if (object === null) return false;

  const marks: Map<string, { DltHandler?: true }> | undefined = Reflect.get(object, MARKS);
  return marks?.get(method)?.DltHandler ?? isDltHandler(Object.getPrototypeOf(object), method);
}

export function pipeFailureWarning(handlerName: string, error: unknown): string {
  return (
    `A pipe failed before the @DltHandler ${handlerName} ran. Class and global pipes also apply ` +
    "to dead letters. To receive invalid records, put the pipe only on the @KafkaListener " +
    "method. For a ValidationPipe, you can instead declare the @DltHandler's message " +
    `parameter as unknown. Cause: ${describeError(error)}`
  );
}
