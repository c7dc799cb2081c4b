/** Parses an assignment such as `1:2,2:3` into each partition's brokers, preferred leader first. */
export function replicaAssignment(text: string): number[][] {
  const partitions = text.split(",").map((partition) => partition.split(":").map(brokerId));
  const [first = []] = partitions;
  for (const [index, brokers] of partitions.entries()) {
    const repeated = brokers.filter((id, at) => brokers.indexOf(id) !== at);
    if (repeated.length > 0) {
      const duplicateIds = [...new Set(repeated)].join(",");
      throw new Error(`Partition replica lists may not contain duplicate entries: ${duplicateIds}`);
    }
    if (brokers.length !== first.length) {
      throw new Error(
        `Partition ${index} has different replication factor: [${brokers.join(", ")}]`,
      );
    }
  }
  return partitions;
}

function brokerId(text: string): number {
  const trimmed = text.trim();
  if (!/^[+-]?\d+$/.test(trimmed)) throw new Error(`For input string: "${trimmed}"`);
  return Number(trimmed);
}
