import type { BrokerControls, InterceptedRequest, TestHooks } from "@naru/broker/tools";
import type { TopicPartition } from "@naru/client";
import { readSubscription } from "@naru/client/parts";
import type { AlterShareGroupOffsetsRequest } from "@naru/protocol/messages/alter-share-group-offsets";
import type { ApiVersionsRequest } from "@naru/protocol/messages/api-versions";
import type { ConsumerGroupHeartbeatResponseDraft } from "@naru/protocol/messages/consumer-group-heartbeat";
import type { FetchRequest } from "@naru/protocol/messages/fetch";
import type { ForcedRebalance } from "./fault-options.ts";
import { FetchTracker } from "./fetch-tracker.ts";
import type { RequestFault } from "./request-fault.ts";
import { SkipTracker } from "./skip-tracker.ts";

/** The client ID of the test broker's own clients. */
export const OWN_CLIENT_ID = "naru-test-broker";
const BROKER_CLIENT_ID = /^broker-\d+-(coordinators|fetcher)$/;
/** KafkaJS does not disconnect until its pending fetch has returned. */
export const FETCH_MAX_WAIT_MS = 20;

/** The methods of `SkipTracker` that read the response of an API. */
const skipRecorders: Readonly<
  Record<string, "recordListOffsets" | "recordOffsetFetch" | "recordAcquired">
> = {
  ListOffsets: "recordListOffsets",
  OffsetFetch: "recordOffsetFetch",
  ShareFetch: "recordAcquired",
};

interface MemberRequest {
  readonly groupId: string;
  readonly memberId: string;
  readonly memberEpoch?: number;
  readonly subscribedTopicNames?: readonly string[] | null;
  readonly protocols?: readonly { readonly metadata: Uint8Array }[];
}

interface BrokerNode extends BrokerControls {
  /** The client IDs of open connections, by connection ID. */
  readonly clientIds: Map<string, string>;
}

interface RebalancedGroup {
  readonly groupId: string;
  readonly members: readonly { readonly memberId: string }[];
  readonly coordinator: { readonly nodeId: number };
}

interface InterceptorOptions {
  /** Returns the maximum wait for a fetch with this `fetch.min.bytes`. */
  readonly fetchMaxWaitMs: (minBytes: number) => number;
}

/** Observes the application's requests to the brokers of a test, and injects faults into them. */
export class RequestInterceptor implements TestHooks {
  readonly fetches = new FetchTracker();
  readonly skips: SkipTracker = new SkipTracker(this.fetches);
  /** The library names that clients have reported (KIP-511), by client ID. */
  readonly software = new Map<string, string>();
  readonly faults: RequestFault[] = [];
  /** The forced rebalances that members have not joined yet, by member ID. */
  readonly pendingRejoins = new Map<string, { count: number }>();
  /** The topics that members have subscribed to by name, by member ID. */
  readonly subscriptions = new Map<string, readonly string[]>();
  readonly #fetchMaxWaitMs: InterceptorOptions["fetchMaxWaitMs"];
  readonly #nodes = new Map<number, BrokerNode>();

  constructor(options: InterceptorOptions) {
    this.#fetchMaxWaitMs = options.fetchMaxWaitMs;
  }

  clientIdsOf(nodeId: number): string[] {
    return [...(this.#nodes.get(nodeId)?.clientIds.values() ?? [])];
  }

  starting(nodeId: number, controls: BrokerControls): void {
    this.#nodes.set(nodeId, { ...controls, clientIds: new Map() });
  }

  /** Returns -1 if no broker has loaded the share partition. */
  shareStartOffset(groupId: string, partition: TopicPartition): number {
    const nodes = [...this.#nodes.values()];
    return Math.max(...nodes.map((node) => node.shareStartOffset(groupId, partition) ?? -1));
  }

  async forceRebalance({
    groupId,
    members,
    coordinator,
  }: RebalancedGroup): Promise<ForcedRebalance> {
    const rebalance = { count: 0 };
    for (const { memberId } of members) this.pendingRejoins.set(memberId, rebalance);
    await this.#nodes.get(coordinator.nodeId)?.rebalance(groupId);
    return rebalance;
  }

  intercept(request: InterceptedRequest): unknown {
    const { api, context } = request;
    const { connectionId } = context;
    const clientId = context.clientId ?? "";
    if (clientId === OWN_CLIENT_ID || BROKER_CLIENT_ID.test(clientId)) return request.handle();
    const { clientIds } = this.#nodes.get(request.nodeId)!;
    if (!clientIds.has(connectionId)) {
      clientIds.set(connectionId, clientId);
      context.onDisconnected(() => clientIds.delete(connectionId));
    }
    this.#observe(request, clientId);
    if (api === "Fetch" || api === "ShareFetch") {
      const fetch = request.body as FetchRequest;
      fetch.maxWaitMs = Math.min(fetch.maxWaitMs, this.#fetchMaxWaitMs(fetch.minBytes));
    }
    const member = request.body as MemberRequest;
    const topics = subscriptionOf(member);
    if (topics) this.subscriptions.set(member.memberId, topics);
    const faultOutcome = this.#applyFaults(request);
    return faultOutcome ? faultOutcome.result : this.#handle(request);
  }

  #observe(request: InterceptedRequest, clientId: string): void {
    const { api, body } = request;
    if (api === "Fetch") this.fetches.recordFetch(request);
    if (api === "AlterShareGroupOffsets")
      this.skips.recordShareOffsets(body as AlterShareGroupOffsetsRequest);
    if (api === "ApiVersions")
      this.software.set(clientId, (body as ApiVersionsRequest).clientSoftwareName);
  }

  #applyFaults(request: InterceptedRequest): { readonly result: unknown } | undefined {
    for (const fault of this.faults.filter((each) => each.matchesRequest(request))) {
      if (request.api === "Fetch") {
        // Without a fetch session, every request lists its partitions.
        const fetch = request.body as FetchRequest;
        if (fetch.sessionEpoch > 0) return { result: request.fail("FETCH_SESSION_ID_NOT_FOUND") };
        fetch.sessionEpoch = -1;
      }
      const outcome = fault.apply(request);
      if (outcome) return outcome;
    }
    return undefined;
  }

  #handle(request: InterceptedRequest): unknown {
    const { api } = request;
    const member = request.body as MemberRequest;
    const rebalance = this.pendingRejoins.get(member.memberId);
    if (rebalance !== undefined) {
      // The newer protocols have no group-wide rebalance. A fenced member rejoins.
      if ((member.memberEpoch ?? 0) > 0) return request.fail("FENCED_MEMBER_EPOCH");
      if (api === "Heartbeat") return request.fail("REBALANCE_IN_PROGRESS");
      if (api === "JoinGroup" || member.memberEpoch === 0) {
        this.pendingRejoins.delete(member.memberId);
        rebalance.count += 1;
      }
    }
    const clientId = request.context.clientId ?? "";
    if (api === "SyncGroup") this.fetches.recordAssignment({ ...member, clientId });
    const record = skipRecorders[api];
    if (record !== undefined)
      return request.handle(member, (response) => {
        this.skips[record](request, response);
        return response;
      });
    if (api !== "ConsumerGroupHeartbeat") return request.handle();
    return request.handle(member, (response: ConsumerGroupHeartbeatResponseDraft) => {
      const memberId = response.memberId ?? member.memberId;
      if (response.assignment)
        this.fetches.recordAssignment({ groupId: member.groupId, memberId, clientId });
      return response;
    });
  }
}

function subscriptionOf({
  protocols,
  subscribedTopicNames,
}: MemberRequest): readonly string[] | undefined {
  if (protocols?.[0] === undefined) return subscribedTopicNames ?? undefined;
  try {
    return readSubscription({ ...protocols[0], memberId: "", groupInstanceId: null }).topics;
  } catch {
    // Other kinds of group, such as Kafka Connect's, have their own format.
    return undefined;
  }
}
