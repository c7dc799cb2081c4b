import { describeError } from "./describe-error.ts";

export function pipeFailureWarning(handlerName: string, error: unknown): string {
  return (
    `A pipe failed before the @DltHandler ${handlerName} ran. Class and global pipes also apply ` +
    "to dead letters. To receive invalid records, put the pipe only on the @KafkaListener " +
    "method. For a ValidationPipe, you can instead declare the @DltHandler's message " +
    `parameter as unknown. Cause: ${describeError(error)}`
  );
}
