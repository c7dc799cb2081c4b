import { consumerGroupDescribeCall } from "@naru/protocol/messages/consumer-group-describe";
import { describeConfigsCall } from "@naru/protocol/messages/describe-configs";
import { authorizedOperationsOf } from "../../../admin/security/acl-operations.ts";
import { isRetriable } from "../../../retry.ts";
import type { ConsumerSettings } from "../../consumer-settings.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import type { Lease } from "../lease.ts";

const KEY = "consumer.session.timeout.ms";
const GROUP_RESOURCE_TYPE = 32;

interface SessionTimeoutOptions {
  readonly settings: ConsumerSettings & { readonly groupId: string };
  readonly coordinator: GroupCoordinator;
  readonly lease: Lease;
}

/** Applies the broker's session timeout to a lease. Heartbeat responses do not include it. */
export class SessionTimeout {
  readonly #options: SessionTimeoutOptions;
  #timeoutMs: number;
  #isReadDue = true;
  #mayRead: boolean | undefined;

  constructor(options: SessionTimeoutOptions) {
    const { assumedSessionTimeoutMs, sessionTimeoutMs } = options.settings;
    this.#options = options;
    this.#timeoutMs = assumedSessionTimeoutMs ?? sessionTimeoutMs;
  }

  /** Called after each successful heartbeat. The timeout is read once after each join. */
  update(heartbeatIntervalMs: number, { isJoin }: { readonly isJoin: boolean }): void {
    this.#apply(heartbeatIntervalMs);
    if (this.#options.lease.isEnforced && (isJoin || this.#isReadDue)) void this.#read();
  }

  #apply(heartbeatIntervalMs: number): void {
    const { lease, settings } = this.#options;
    // The actual timeout always exceeds the heartbeat interval.
    const exceedsHeartbeat = this.#timeoutMs > heartbeatIntervalMs;
    lease.limits = {
      sessionTimeoutMs: exceedsHeartbeat ? this.#timeoutMs : 2 * heartbeatIntervalMs,
      heartbeatIntervalMs,
      maxPollIntervalMs: settings.maxPollIntervalMs,
    };
  }

  async #read(): Promise<void> {
    const { settings, coordinator, lease } = this.#options;
    const group = { resourceType: GROUP_RESOURCE_TYPE, resourceName: settings.groupId };
    const request = { resources: [{ ...group, configurationKeys: [KEY] }] };
    this.#isReadDue = false;

    try {
      this.#mayRead ??= await this.#checkAccess();
      if (!this.#mayRead) return;

      const { results } = await coordinator.requestOnce(describeConfigsCall, request);
      // Without the DescribeConfigs ACL, the result has no entries and the assumption stays.
      const timeoutMs = Number(results[0]?.configs.find(({ name }) => name === KEY)?.value);
      if (timeoutMs > 0) this.#timeoutMs = timeoutMs;
      this.#apply(lease.limits.heartbeatIntervalMs);
    } catch (error) {
      this.#isReadDue = isRetriable(error);
    }
  }

  /** A broker logs a denied DescribeConfigs request, but not this check. */
  async #checkAccess(): Promise<boolean> {
    const { settings, coordinator } = this.#options;
    const request = { groupIds: [settings.groupId], includeAuthorizedOperations: true };
    const { groups } = await coordinator.requestOnce(consumerGroupDescribeCall, request);

    // Older brokers report full access to a group as read, describe and delete.
    const operations = groups[0] && authorizedOperationsOf(groups[0].authorizedOperations);
    return operations?.some((each) => each === "describeConfigs" || each === "delete") ?? true;
  }
}
