import type { Socket } from "net";
import type { ConnectionOptions } from "tls";
import type { Admin, AdminConfig } from "./admin";
import type { Consumer, ConsumerConfig } from "./consumer";
import type { logCreator, Logger, logLevel } from "./logging";
import type { Producer, ProducerConfig } from "./producer";
import type { RetryOptions } from "./retry";
import type { Mechanism, SASLOptions } from "./sasl";

/** The entry point for a Kafka cluster. Each client that it creates has its own connections. */
export class Kafka {
  constructor(config: KafkaConfig);
  /** Creates an admin client. */
  admin(config?: AdminConfig): Admin;
  /** Creates a member of the consumer group `groupId`. */
  consumer(config: ConsumerConfig): Consumer;
  /** Creates a producer. */
  producer(config?: ProducerConfig): Producer;
  /** Returns the root logger. */
  logger(): Logger;
}

/** Times are in milliseconds. */
export interface KafkaConfig {
  /** The bootstrap brokers, as `host:port`. */
  brokers: BrokersFunction | string[];
  /** Identifies this client in broker logs and quotas. Default: "kafkajs". */
  clientId?: string;
  /** Enables TLS. Pass true, or the options of `tls.connect`. */
  ssl?: boolean | ConnectionOptions;
  sasl?: Mechanism | SASLOptions;
  /** Creates the sockets. The factory is also responsible for TLS. */
  socketFactory?: ISocketFactory;
  /** Timeout for establishing a connection. Default: 1,000. */
  connectionTimeout?: number;
  /** Timeout for SASL authentication. Default: 10,000. */
  authenticationTimeout?: number;
  /** How long before its expiry a SASL session is reauthenticated (KIP-368). Default: 10,000. */
  reauthenticationThreshold?: number;
  /** Timeout for the response to a request. Default: 30,000. */
  requestTimeout?: number;
  /** Set to false to disable `requestTimeout`. */
  enforceRequestTimeout?: boolean;
  retry?: RetryOptions;
  /** Default: INFO. */
  logLevel?: logLevel;
  logCreator?: logCreator;
  /** Not in KafkaJS. Compares the metadata of brokers, to detect a stale one. Default: true. */
  metadataCrossCheck?: boolean;
  /** Not in KafkaJS. Pass `cluster.runtime(name)` of `@naru/testing` to test in virtual time. */
  runtime?: object;
}

/** Returns the bootstrap brokers. Called on each `connect`, and whenever no broker responds. */
export type BrokersFunction = () => Promise<string[]> | string[];

/** Creates the socket of a connection to a broker. */
export type ISocketFactory = (target: ISocketFactoryArgs) => Socket;

/** The argument of a `socketFactory`. */
export interface ISocketFactoryArgs {
  /** Call this when the socket is ready for writing. */
  onConnect: () => void;
  /** The client's `ssl` option, or null if it is not set. */
  ssl: ConnectionOptions;
  host: string;
  port: number;
}
