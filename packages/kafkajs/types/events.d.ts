// Times are in milliseconds. Fields whose names end in "At" are Unix timestamps.
import type { Offsets, TopicPartition } from "./partitions";

export type ValueOf<Table> = Table[keyof Table];

export interface InstrumentationEvent<Payload> {
  type: string;
  payload: Payload;
  timestamp: number;
  /** A process-wide event counter. It is a number, although KafkaJS declares a string. */
  id: string;
}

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

export type AdminEvents = EventNames<"admin", ClientPayloads>;
export type ProducerEvents = EventNames<"producer", ClientPayloads>;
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

export interface IMemberAssignment {
  [topic: string]: number[];
}

export interface IBatchProcessEvent extends TopicPartition {
  /** Number of records passed to the handler. */
  batchSize: number;
  firstOffset: string;
  lastOffset: string;
  highWatermark: string;
  offsetLag: string;
  offsetLagLow: string;
}

export type EventOf<Key extends keyof ConsumerPayloads> = InstrumentationEvent<
  ConsumerPayloads[Key]
>;
export type ConnectEvent = EventOf<"CONNECT">;
export type DisconnectEvent = EventOf<"DISCONNECT">;
export type RequestEvent = EventOf<"REQUEST">;
export type RequestTimeoutEvent = EventOf<"REQUEST_TIMEOUT">;
export type RequestQueueSizeEvent = EventOf<"REQUEST_QUEUE_SIZE">;
export type ConsumerCrashEvent = EventOf<"CRASH">;
export type ConsumerRebalancingEvent = EventOf<"REBALANCING">;
export type ConsumerGroupJoinEvent = EventOf<"GROUP_JOIN">;
/** The misspelling of this name matches KafkaJS. */
export type ConsumerReceivedUnsubcribedTopicsEvent = EventOf<"RECEIVED_UNSUBSCRIBED_TOPICS">;
export type ConsumerHeartbeatEvent = EventOf<"HEARTBEAT">;
export type ConsumerCommitOffsetsEvent = EventOf<"COMMIT_OFFSETS">;
export type ConsumerFetchStartEvent = EventOf<"FETCH_START">;
export type ConsumerFetchEvent = EventOf<"FETCH">;
export type ConsumerStartBatchProcessEvent = EventOf<"START_BATCH_PROCESS">;
export type ConsumerEndBatchProcessEvent = EventOf<"END_BATCH_PROCESS">;
