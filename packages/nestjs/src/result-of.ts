import { isObservable, lastValueFrom } from "rxjs";

/** Unwraps an Observable. One that completes without a value is not a failure. */
export async function resultOf(returned: unknown): Promise<unknown> {
  const result = await returned;
  return isObservable(result) ? lastValueFrom(result, { defaultValue: undefined }) : result;
}
