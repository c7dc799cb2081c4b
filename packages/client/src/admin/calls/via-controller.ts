import { isError } from "@naru/runtime";
import type { Cluster } from "../../cluster/cluster.ts";
import { settleEach, type BatchedCall } from "./batched-call.ts";
import { anyBroker } from "./routing.ts";

/**
 * Returns the controller's value or error for each item. Only NOT_CONTROLLER is retried, so that a
 * command fails immediately if the cluster is unreachable.
 */
export function settleViaController<Item, Value>(
  cluster: Cluster,
  items: readonly Item[],
  call: Omit<BatchedCall<Item, Value>, "route">,
): Promise<(Value | Error)[]> {
  return settleEach(cluster, items, { ...call, route: anyBroker }, (attempt) =>
    cluster.withRetries(call.failureText, attempt, {
      mayRetry: ({ code }) => code === "NOT_CONTROLLER",
    }),
  );
}

/** Like `settleViaController`, for a request that succeeds or fails as a whole. */
export async function viaController<Value>(
  cluster: Cluster,
  failureText: string,
  send: (nodeId: number) => Promise<Value>,
): Promise<Value> {
  const sendRequest = async (nodeId: number): Promise<Value[]> => [await send(nodeId)];
  const [outcome] = await settleViaController(cluster, [undefined], {
    failureText,
    send: sendRequest,
  });
  if (isError(outcome)) throw outcome;
  return outcome as Value;
}
