import { ControllerRig } from "./controller.fixture.ts";
import { createTopics } from "./create-topics.ts";

/** Creates brokers 1, 2 and 3, and a topic `orders` with one partition on the given replicas. */
export function rigWith(replicas: readonly number[]): ControllerRig {
  const rig = new ControllerRig();
  rig.up(1, 2, 3);
  const assignments = [{ partitionIndex: 0, brokerIds: replicas }];
  const counts = { numPartitions: -1, replicationFactor: -1 };
  const topic = { name: "orders", ...counts, assignments, configs: [] };
  rig.run((view) => createTopics(view, { topics: [topic] }));
  return rig;
}

/** Formats the partition's leader, replicas and ISR, plus any adding and removing replicas. */
export function placementOf(rig: ControllerRig): string {
  const partition = rig.image.topics.byName("orders")?.partitions.get(0);
  if (partition === undefined) return "gone";
  const { leader, replicas, isr, adding, removing } = partition;
  const moving =
    adding.length + removing.length > 0 ? ` +${adding.join()} -${removing.join()}` : "";
  return `${leader} of ${replicas.join()}, isr ${isr.join()}${moving}`;
}
