import type { Admin, TransactionDescription } from "@naru/client/tools";

/** Describes a transactional ID. Returns undefined if the ID does not exist. */
export async function findTransaction(
  admin: Admin,
  id: string,
): Promise<TransactionDescription | undefined> {
  try {
    return await admin.describeTransaction(id);
  } catch (error) {
    const isUnknown =
      error instanceof Error && "code" in error && error.code === "TRANSACTIONAL_ID_NOT_FOUND";
    if (isUnknown) return undefined;
    throw error;
  }
}

/** Returns the error message for a transactional ID that does not exist. */
export function noTransactionalId(id: string): string {
  return `Transactional ID '${id}' does not exist. Run 'naru transaction list' to list transactional IDs.`;
}
