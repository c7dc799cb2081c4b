import type { ErrorName } from "@naru/protocol";
import type { ApiBroker } from "../apis/api-broker.ts";
import { runGroupRequest } from "../apis/group-request.ts";
import { rebalanceOrComplete } from "../coordinator/group/classic/rebalance.ts";
import type { AnyApi, RequestContext } from "../network/api.ts";
import { DeferredResponse } from "../network/deferred-response.ts";
import type { BrokerOptions } from "./broker-options.ts";
import type { ControllerLauncher } from "./combined-node/open-combined-node.ts";

/** The options that only `@naru/testing` and `naru start` pass to `startBroker`. */
export interface HookedBrokerOptions extends BrokerOptions {
  readonly testHooks?: TestHooks;
  readonly controllerLauncher?: ControllerLauncher | undefined;
  /** Starts a new cluster at a random block of producer ids, also in `startController`. */
  readonly hasRandomProducerIds?: boolean;
}

/** Lets a test observe and alter the requests of one broker. */
export interface TestHooks {
  starting(nodeId: number, controls: BrokerControls): void;
  /** Replaces the handler of every API. Returns the result of one of the request's methods. */
  intercept(request: InterceptedRequest): unknown;
}

/** The operations that a test needs and Kafka's protocol does not have. */
export interface BrokerControls {
  /** Rebalances a classic group that this broker coordinates. */
  rebalance(groupId: string): Promise<void>;
  /** Returns the in-memory start offset of a loaded share partition. The stored one lags behind. */
  shareStartOffset(
    groupId: string,
    target: { topic: string; partition: number },
  ): number | undefined;
}

/** A decoded request from a client, and the ways to complete it. */
export class InterceptedRequest {
  readonly body: unknown;
  readonly context: RequestContext;
  readonly #api: AnyApi;
  readonly #broker: ApiBroker;

  constructor(broker: ApiBroker, api: AnyApi, body: unknown, context: RequestContext) {
    this.#broker = broker;
    this.#api = api;
    this.body = body;
    this.context = context;
  }

  get api(): string {
    return this.#api.name;
  }

  get nodeId(): number {
    return this.#broker.nodeId;
  }

  topicNameOf(topicId: string): string | undefined {
    return this.#broker.image().topics.byId(topicId)?.name;
  }

  /** Runs the API's handler, and passes its response through `transform`. */
  handle(body = this.body, transform?: (response: never) => unknown): unknown {
    if (transform === undefined) return this.#api.handle(body, this.context);
    const deferredResponse = new DeferredResponse();
    this.#run(body, (response) => deferredResponse.resolve(transform(response)), deferredResponse);
    return deferredResponse;
  }

  /** Returns the response in which every item of `body` has failed. */
  fail(error: ErrorName, body = this.body): unknown {
    return this.#api.errorResponse?.(body, error, null);
  }

  /** Runs the handler, and closes the connection instead of sending this or a later response. */
  loseResponse(): unknown {
    const unsentResponse = new DeferredResponse();
    this.#run(
      this.body,
      () => this.context.closeConnection("a test dropped a response"),
      unsentResponse,
    );
    return unsentResponse;
  }

  #run(body: unknown, done: (response: never) => void, result: DeferredResponse<unknown>): void {
    const handlerResult: unknown = this.#api.handle(body, this.context);
    const resolve = done as (response: unknown) => void;
    const reject = (error: unknown): void => result.reject(error);
    if (handlerResult instanceof DeferredResponse) handlerResult.whenSettled(resolve, reject);
    else if (handlerResult instanceof Promise) handlerResult.then(resolve, reject);
    else resolve(handlerResult);
  }
}

/** Returns the APIs with their requests routed through `hooks`, except those of followers. */
export function withTestHooks(
  apis: readonly AnyApi[],
  broker: ApiBroker,
  hooks: TestHooks,
): AnyApi[] {
  hooks.starting(broker.nodeId, {
    rebalance: (groupId) => rebalance(broker, groupId),
    shareStartOffset: (groupId, target) =>
      broker.sharePartitions
        .all()
        .find(
          ({ key, partition: { topic, index } }) =>
            key.groupId === groupId && topic === target.topic && index === target.partition,
        )?.window?.startOffset,
  });

  return apis.map((api) => ({
    ...api,
    handle: (body, context) =>
      api.isFromBroker?.(body) === true
        ? api.handle(body, context)
        : hooks.intercept(new InterceptedRequest(broker, api, body, context)),
  }));
}

function rebalance(broker: ApiBroker, groupId: string): Promise<void> {
  return runGroupRequest<void>(broker, groupId, {
    run: (context, to) => {
      const group = context.state.groups.get(groupId);
      if (group?.type === "classic" && group.state !== "Empty")
        rebalanceOrComplete(context, group, "requested by a test");
      context.step.reply(to, undefined);
    },
    errorResponse: () => {},
  });
}
