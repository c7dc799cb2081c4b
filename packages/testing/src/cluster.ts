import type { ClientOptions, ClientSettings } from "@naru/broker";
import type { Runtime } from "@naru/runtime";
import type { ClientMachine } from "./client-machine.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { ClusterState } from "./cluster-state.ts";
import type { TestKit, WaitOptions } from "./test-kit.ts";

/**
 * One side of a network partition: a broker's node ID, the controller, or the application's
 * clients.
 */
export type Side = number | "controller" | "clients";

/**
 * A cluster of brokers and a controller that runs inside a test and works with any Kafka client.
 */
export interface Cluster extends TestKit, AsyncDisposable {
  readonly brokers: readonly ClusterNode[];
  /**
   * The controller, which elects leaders. It is a separate node, so killing a broker never stops
   * it.
   */
  readonly controller: ClusterNode;
  readonly bootstrapServers: string;
  /**
   * Returns settings for KafkaJS: `new Kafka(cluster.clientSettings())`. With `security`, the
   * client authenticates as `user`, or as a superuser if `user` is omitted.
   */
  clientSettings(user?: string): ClientSettings;
  /** Like `clientSettings`, but returns options for Naru's client. */
  clientOptions(user?: string): ClientOptions;
  /** Returns the current leader of a partition, waiting until there is one. */
  leader(topic: string, partition: number): Promise<ClusterNode>;
  /**
   * Returns a topic's record values as strings, ordered by partition and offset. Rejects if the
   * topic does not exist.
   */
  values(topic: string): Promise<string[]>;
  /**
   * Resolves when the cluster state satisfies the condition. Rejects after `timeoutMs` (default
   * 4,000, or 60,000 in virtual time) with an error that includes the cluster's state and event
   * history.
   */
  until(condition: (state: ClusterState) => boolean, options?: WaitOptions): Promise<void>;
  /**
   * Partitions the network between two sides. With `oneWay`, only traffic from the first side is
   * blocked.
   */
  disconnect(
    sideA: readonly Side[],
    sideB: readonly Side[],
    options?: { readonly oneWay?: boolean },
  ): void;
  /** Clears all injected faults and restarts stopped nodes. */
  heal(): Promise<void>;
  /** Simulates a simultaneous power loss on all brokers and the controller. */
  losePower(): Promise<void>;
  /** Returns a named runtime for an application, so that Naru's client can run in virtual time. */
  runtime(name: string): Runtime;
  /** Creates a machine for Naru's client that the test can kill. Each needs a unique name. */
  clientMachine(name: string): ClientMachine;
  /** Advances virtual time until the promise settles. */
  run<Result>(program: Promise<Result> | (() => Promise<Result>)): Promise<Result>;
  /** Advances virtual time by `deltaMs`, running the timers that become due. */
  advance(deltaMs: number): Promise<void>;
  /** Moves the wall clock forward, for example to test retention. Timers are not affected. */
  jump(deltaMs: number): void;
  /** Stops all nodes. Rejects if a node exited for a reason other than an injected fault. */
  close(): Promise<void>;
}
