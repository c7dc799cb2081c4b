import { errorByCode, ProtocolError } from "@naru/protocol";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";

/** The most partitions that Kafka's controllers take in one AssignReplicasToDirs. */
const ASSIGNMENTS_MAX = 2_250;

/** Identifies one of this broker's replicas. */
export interface ReplicaId {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
}

/** Reports the directory of replicas to the controller. Rejects unless that was committed. */
export async function assignDirectory(
  controller: Pick<ControllerChannel, "request">,
  broker: { readonly brokerId: number; readonly brokerEpoch: number },
  { id, replicas }: { readonly id: string; readonly replicas: readonly ReplicaId[] },
): Promise<void> {
  for (let from = 0; from < replicas.length; from += ASSIGNMENTS_MAX) {
    const topics = replicas
      .slice(from, from + ASSIGNMENTS_MAX)
      .map(({ topicId, partition }) => ({ topicId, partitions: [{ partitionIndex: partition }] }));
    const { errorCode } = await controller.request(controllerCalls.assignReplicasToDirs, {
      ...broker,
      directories: [{ id, topics }],
    });
    const error = errorByCode(errorCode);
    if (error === "NONE") continue;
    throw new ProtocolError(error, `The controller rejected AssignReplicasToDirs with ${error}.`);
  }
}
