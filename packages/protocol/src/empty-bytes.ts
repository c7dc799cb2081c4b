/** The default of a bytes field. TypeScript 5.4 cannot write its type with a type argument. */
export const EMPTY_BYTES: ReturnType<typeof Uint8Array.of> = new Uint8Array(0);
