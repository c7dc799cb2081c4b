import { readLayout, type ClusterLayout } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { partitionsText } from "../reassignment/moves.ts";
import { nodeIdOf } from "../name-of.ts";
import { withKafka, type Services } from "../services.ts";
import type { RemoveOptions } from "./broker-options.ts";

/** Runs `broker remove`. Returns 0 if the broker was unregistered. */
export function removeBroker(options: RemoveOptions, services: Services, io: Io): Promise<number> {
  const id = nodeIdOf(options.id);
  return withKafka(services, options, async (kafka) => {
    const problem = removalProblem(await readLayout(kafka.admin()), id);
    if (problem !== undefined) {
      io.err(problem);
      return 1;
    }
    await kafka.admin().unregisterBroker(id);
    io.out(`Removed broker ${id}.`);
    return 0;
  });
}

function removalProblem({ brokers, partitions }: ClusterLayout, id: number): string | undefined {
  const broker = brokers.find(({ nodeId }) => nodeId === id);
  if (broker === undefined) return noBroker(id);
  const held = partitions.filter(({ replicas }) => replicas.includes(id)).length;
  if (held > 0) {
    return `Broker ${id} has replicas of ${partitionsText(held)}. Move them with 'naru broker drain ${id}'.`;
  }
  return broker.isFenced ? undefined : `Broker ${id} is running. Stop it first.`;
}

export function noBroker(id: number): string {
  return `Broker ${id} does not exist. Run 'naru broker list' to list brokers.`;
}
