import { errorByCode, ProtocolError } from "@naru/protocol";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";

/**
 * Maximum number of partitions that Kafka's controller accepts per AssignReplicasToDirs request.
 */
const ASSIGNMENTS_MAX = 2_250;

/** Identifies one of this broker's replicas. */
export interface ReplicaId {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
}

/** Assigns replicas to a log directory at the controller. Rejects if the request fails. */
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
