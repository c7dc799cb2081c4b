/** The topics that belong to the cluster or the schema registry, and the state that each stores. */
export const INTERNAL_TOPICS: ReadonlyMap<string, string> = new Map([
  ["__consumer_offsets", "the committed offsets of all consumer groups"],
  ["__transaction_state", "the state of all transactions"],
  ["__share_group_state", "the delivery state of all share groups"],
  ["_schemas", "all schemas of the schema registry"],
]);
