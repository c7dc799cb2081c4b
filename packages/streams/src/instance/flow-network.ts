import { Heap } from "../task/heap.ts";

/** A vertex of a flow network. */
export class Vertex {
  /** The incoming and outgoing edges. */
  readonly edges: Edge[] = [];
  /** An offset that makes the cost of every step non-negative, as Dijkstra's algorithm requires. */
  potential = 0;

  /**
   * Adds an edge of unlimited capacity, on which each unit costs `increment` more than the previous
   * one. This vertex must have no incoming edges yet.
   */
  connect(to: Vertex, { cost = 0, increment = 0 } = {}): Edge {
    const edge = { from: this, to, cost, increment, flow: 0 };
    this.edges.push(edge);
    to.edges.push(edge);
    this.potential = Math.max(this.potential, to.potential - cost);
    return edge;
  }
}

/** A directed edge, and the number of units that it carries. */
export interface Edge {
  readonly from: Vertex;
  readonly to: Vertex;
  readonly cost: number;
  readonly increment: number;
  flow: number;
}

type Route = Readonly<Record<"source" | "sink", Vertex>>;

/**
 * Adds one unit of flow, and reroutes earlier units so that the total cost stays minimal. This is
 * one step of the successive shortest path algorithm. The sink must be reachable.
 */
export function addFlow({ source, sink }: Route): void {
  const paths = cheapestPaths({ source, sink });
  const total = paths.get(sink)!.cost;
  for (const [vertex, { cost }] of paths) vertex.potential += Math.min(0, cost - total);

  for (let vertex = sink; vertex !== source;) {
    const edge = paths.get(vertex)!.lastEdge!;
    edge.flow += edge.to === vertex ? 1 : -1;
    vertex = edge.to === vertex ? edge.from : edge.to;
  }
}

interface Path {
  readonly cost: number;
  readonly lastEdge?: Edge;
}

/** Dijkstra's algorithm. Following an edge backward removes a unit, and refunds its cost. */
function cheapestPaths({ source, sink }: Route): Map<Vertex, Path> {
  const paths = new Map<Vertex, Path>([[source, { cost: 0 }]]);
  const queue = new Heap<{ time: number; vertex: Vertex }>();
  queue.push({ time: 0, vertex: source });

  while (queue.peek()!.time !== paths.get(sink)?.cost) {
    const { time: distance, vertex } = queue.pop()!;
    if (distance > paths.get(vertex)!.cost) continue;

    for (const edge of vertex.edges) {
      const next = edge.from === vertex ? edge.to : edge.from;
      const cost = distance + stepCost(edge, vertex) + vertex.potential - next.potential;
      if (cost >= (paths.get(next)?.cost ?? Infinity)) continue;

      paths.set(next, { cost, lastEdge: edge });
      queue.push({ time: cost, vertex: next });
    }
  }
  return paths;
}

function stepCost({ from, cost, increment, flow }: Edge, start: Vertex): number {
  if (start === from) return cost + increment * flow;
  return flow === 0 ? Infinity : -(cost + increment * (flow - 1));
}
