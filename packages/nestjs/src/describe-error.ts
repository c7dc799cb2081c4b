import type { HttpException } from "@nestjs/common";

const MAX_LENGTH = 2_000;

/** Includes the response of an HttpException, where `ValidationPipe` lists the invalid fields. */
export function describeError(error: unknown): string {
  try {
    const response = (error as Partial<HttpException> | undefined)?.getResponse?.();
    const details = response === undefined ? "" : ` ${JSON.stringify(response)}`;
    return `${String(error)}${details}`.slice(0, MAX_LENGTH);
  } catch {
    return "an error that cannot be converted to text";
  }
}
