/** Returns the error message for a transactional ID that does not exist. */
export function unknownTransactionalIdText(id: string): string {
  return `Transactional ID '${id}' does not exist. Run 'naru transaction list' to list transactional IDs.`;
}
