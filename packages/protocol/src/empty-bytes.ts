/**
 * The default of a bytes field. `ReturnType` is used because TypeScript 5.4 has no `Uint8Array<T>`.
 */
export const EMPTY_BYTES: ReturnType<typeof Uint8Array.of> = new Uint8Array(0);
