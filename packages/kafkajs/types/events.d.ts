// Times are in milliseconds. Fields whose names end in "At" are Unix timestamps.
import type { Offsets, TopicPartition } from "./partitions";

/** The union of an object type's values. */
export type ValueOf<Table> = Table[keyof Table];

/** The argument of a listener that was added with `on`. */
export interface InstrumentationEvent<Payload> {
  type: string;
  payload: Payload;
  timestamp: number;
  /** A process-wide event counter. It is a number, although KafkaJS declares a string. */
  id: string;
}

/** Removes the listener that `on` added. */
export type RemoveInstrumentationEventListener<_Name> = () => void;

/** A client's events. `events` holds their names, and `Payloads` maps the same keys to payloads. */
export type EventSource<Names, Payloads> = {
  readonly events: Names;
  /** Adds a listener, and returns a function that removes it. Listener errors are logged. */
  on<Name extends ValueOf<Names>>(
    name: Name,
    listener: (event: InstrumentationEvent<PayloadOf<Name, Names, Payloads>>) => void,
  ): () => void;
  on(name: ValueOf<Names>, listener: (event: InstrumentationEvent<any>) => void): () => void;
};

/** The payload type of the named event, or `any` if the name is a union of several events. */
export type PayloadOf<
  Name,
  Names,
  Payloads,
  Key extends keyof Payloads = ValueOf<{
    [Each in keyof Names & keyof Payloads]: [Name] extends [Names[Each]] ? Each : never;
  }>,
> = [Key] extends [never] ? any : Payloads[Key];

/** Event names, such as "consumer.group_join" for GROUP_JOIN, or "admin.network.request". */
export type EventNames<Client extends string, Payloads> = {
  [
    Key in keyof Payloads & string
  ]: `${Client}.${Key extends `REQUEST${string}` ? "network." : ""}${Lowercase<Key>}`;
};

/** The event names in `admin.events`. */
export type AdminEvents = EventNames<"admin", ClientPayloads>;
/** The event names in `producer.events`. */
export type ProducerEvents = EventNames<"producer", ClientPayloads>;
/** The event names in `consumer.events`. */
export type ConsumerEvents = EventNames<"consumer", ConsumerPayloads>;

/** The events of all three clients. */
export interface ClientPayloads {
  CONNECT: null;
  DISCONNECT: null;
  /** A response has arrived. `size` is its length in bytes. */
  REQUEST: ClientPayloads["REQUEST_TIMEOUT"] & { duration: number; size: number };
  REQUEST_TIMEOUT: {
    /** host:port */
    broker: string;
    clientId: string;
    correlationId: number;
    apiName: string;
    apiKey: number;
    apiVersion: number;
    createdAt: number;
    sentAt: number;
    /** How long the request was queued because of `maxInFlightRequests`. */
    pendingDuration: number;
  };
  /** The number of requests queued because of `maxInFlightRequests` has changed. */
  REQUEST_QUEUE_SIZE: { queueSize: number; broker: string; clientId: string };
}

/** The payload of each consumer event. */
export interface ConsumerPayloads extends ClientPayloads {
  STOP: null;
  /** The consumer has stopped and disconnected because of `error`. */
  CRASH: { groupId: string; error: Error; restart: boolean };
  REBALANCING: { groupId: string; memberId: string };
  GROUP_JOIN: ConsumerPayloads["REBALANCING"] & {
    memberAssignment: IMemberAssignment;
    /** The name of the group's assigner, or "consumer". */
    groupProtocol: string;
    leaderId: string;
    isLeader: boolean;
    duration: number;
  };
  /** The group leader assigned topics that this member does not subscribe to. */
  RECEIVED_UNSUBSCRIBED_TOPICS: ConsumerPayloads["REBALANCING"] & {
    generationId: number;
    topicsSubscribed: string[];
    topicsNotSubscribed: string[];
    assignedTopics: string[];
  };
  HEARTBEAT: ConsumerPayloads["REBALANCING"] & { groupGenerationId: number };
  COMMIT_OFFSETS: ConsumerPayloads["HEARTBEAT"] & Offsets;
  /** As in KafkaJS, `nodeId` is a string at runtime. */
  FETCH_START: { nodeId: number };
  /** As in KafkaJS, `numberOfBatches` is always 0. */
  FETCH: { nodeId: number; duration: number; numberOfBatches: number };
  START_BATCH_PROCESS: IBatchProcessEvent;
  END_BATCH_PROCESS: { duration: number } & IBatchProcessEvent;
}

/** The assigned partitions, by topic. */
export interface IMemberAssignment {
  [topic: string]: number[];
}

/** The payload of the events at the start and end of a batch. */
export interface IBatchProcessEvent extends TopicPartition {
  /** Number of records passed to the handler. */
  batchSize: number;
  firstOffset: string;
  lastOffset: string;
  highWatermark: string;
  offsetLag: string;
  offsetLagLow: string;
}

/** The event with the given key in `consumer.events`. */
export type EventOf<Key extends keyof ConsumerPayloads> = InstrumentationEvent<
  ConsumerPayloads[Key]
>;
/** The client has connected. */
export type ConnectEvent = EventOf<"CONNECT">;
/** The client has disconnected. */
export type DisconnectEvent = EventOf<"DISCONNECT">;
/** A request has completed. */
export type RequestEvent = EventOf<"REQUEST">;
/** A request has timed out. */
export type RequestTimeoutEvent = EventOf<"REQUEST_TIMEOUT">;
/** The number of requests that wait to be sent has changed. */
export type RequestQueueSizeEvent = EventOf<"REQUEST_QUEUE_SIZE">;
/** The consumer has stopped because of an error. */
export type ConsumerCrashEvent = EventOf<"CRASH">;
/** The consumer's group has started a rebalance. */
export type ConsumerRebalancingEvent = EventOf<"REBALANCING">;
/** The consumer has joined its group and received an assignment. */
export type ConsumerGroupJoinEvent = EventOf<"GROUP_JOIN">;
/** The misspelling of this name matches KafkaJS. */
export type ConsumerReceivedUnsubcribedTopicsEvent = EventOf<"RECEIVED_UNSUBSCRIBED_TOPICS">;
/** The consumer has sent a heartbeat. */
export type ConsumerHeartbeatEvent = EventOf<"HEARTBEAT">;
/** The consumer has committed offsets. */
export type ConsumerCommitOffsetsEvent = EventOf<"COMMIT_OFFSETS">;
/** The consumer has started a fetch. */
export type ConsumerFetchStartEvent = EventOf<"FETCH_START">;
/** The consumer has finished a fetch. */
export type ConsumerFetchEvent = EventOf<"FETCH">;
/** The consumer has started to process a batch. */
export type ConsumerStartBatchProcessEvent = EventOf<"START_BATCH_PROCESS">;
/** The consumer has finished processing a batch. */
export type ConsumerEndBatchProcessEvent = EventOf<"END_BATCH_PROCESS">;
