/** Returns JSON in which `exactProducerId`, a bigint, is a string. */
export function transactionJson(value: unknown): string {
  return JSON.stringify(value, (_, field: unknown) =>
    typeof field === "bigint" ? String(field) : field,
  );
}
