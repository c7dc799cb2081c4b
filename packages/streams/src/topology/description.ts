import { parentsOf, type Plan, type PlanNode, type SinkNode } from "./plan.ts";

/** Java's `TopologyDescription.toString()`. */
export function describePlan(plan: Plan): string {
  const parts = plan.subTopologies().map(({ id, nodes, isGlobal }) => {
    const text = nodes.map((node) => `    ${linesOf(node, nodes).join("\n      ")}\n`).join("");
    return isGlobal
      ? `  Sub-topology: ${id} for global store (will not generate tasks)\n${text}`
      : `  Sub-topology: ${id}\n${text}\n`;
  });
  return `Topologies:\n ${parts.join("")}`;
}

/**
 * Renders a Mermaid flowchart. Nodes are rounded boxes, topics are framed, stores are cylinders.
 */
export function mermaidOf(plan: Plan): string {
  const ids = new Map<string, string>();
  const box = (open: string, name: string, close: string): string => {
    const shape = `${open}"${name}"${close}`;
    const existingId = ids.get(shape);
    if (existingId === undefined) ids.set(shape, `n${ids.size}`);
    return existingId ?? `${ids.get(shape)}${shape}`;
  };
  const roundedBox = (name: string): string => box("(", name, ")");

  const groups = plan
    .subTopologies()
    .flatMap(({ id, nodes, stores }) => [
      `subgraph s${id} ["Sub-topology ${id}"]`,
      ...nodes.map(({ name }) => `  ${roundedBox(name)}`),
      ...stores.map(({ name }) => `  ${box("[(", name, ")]")}`),
      "end",
    ]);

  const edges = [...plan.nodes.values()].flatMap((node) => {
    const nodeShape = roundedBox(node.name);
    if (node.kind === "source")
      return node.topics.map(({ name }) => `${box("[[", name, "]]")} --> ${nodeShape}`);
    const incomingEdges = node.parents.map((parent) => `${roundedBox(parent)} --> ${nodeShape}`);
    if (node.kind === "sink")
      return [...incomingEdges, `${nodeShape} --> ${box("[[", targetOf(node), "]]")}`];
    return [
      ...incomingEdges,
      ...node.stores.map(({ name }) => `${nodeShape} -.- ${box("[(", name, ")]")}`),
    ];
  });

  return `${["flowchart TD", ...groups, ...edges].join("\n  ")}\n`;
}

function linesOf(node: PlanNode, all: readonly PlanNode[]): string[] {
  const children = `--> ${names(all.filter((each) => parentsOf(each).includes(node.name))) || "none"}`;
  if (node.kind === "source")
    return [`Source: ${node.name} (topics: [${names(node.topics)}])`, children];
  const parents = `<-- ${node.parents.join(", ")}`;
  if (node.kind === "processor")
    return [`Processor: ${node.name} (stores: [${names(node.stores)}])`, children, parents];
  const label = typeof node.topic === "function" ? "extractor class" : "topic";
  return [`Sink: ${node.name} (${label}: ${targetOf(node)})`, parents];
}

function targetOf({ topic }: SinkNode): string {
  return typeof topic === "function" ? "a function" : topic.name;
}

function names(nodes: readonly { readonly name: string }[]): string {
  return nodes.map(({ name }) => name).join(", ");
}
