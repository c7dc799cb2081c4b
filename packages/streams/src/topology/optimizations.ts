const javaOptimizations = [
  "reuse.ktable.source.topics",
  "merge.repartition.topics",
  "single.store.self.join",
] as const;

type Optimization = (typeof javaOptimizations)[number] | "naru";

/** Parses `topology.optimization` into its optimizations. Returns undefined if it is invalid. */
export function parseOptimizations(text: string): ReadonlySet<Optimization> | undefined {
  if (text === "none") return new Set();
  if (text === "all") return new Set(javaOptimizations);
  if (text === "naru")
    return new Set(["reuse.ktable.source.topics", "naru", "single.store.self.join"]);
  const parts = text
    .split(",")
    .map((part) => javaOptimizations.find((known) => known === part.trim()));
  return parts.every((part) => part !== undefined) ? new Set(parts) : undefined;
}

export function invalidOptimizationText(text: string): string {
  return `topologyOptimization is '${text}', expected none, all, naru, or a comma list of ${javaOptimizations.join(", ")}.`;
}
