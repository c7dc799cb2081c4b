import type { Socket } from "net";
import type { ConnectionOptions } from "tls";
import type { Admin, AdminConfig } from "./admin";
import type { Consumer, ConsumerConfig } from "./consumer";
import type { logCreator, Logger, logLevel } from "./logging";
import type { Producer, ProducerConfig } from "./producer";
import type { RetryOptions } from "./retry";
import type { Mechanism, SASLOptions } from "./sasl";

/** A Kafka cluster. Each producer, consumer and admin client has connections of its own. */
export class Kafka {
  constructor(config: KafkaConfig);
  admin(config?: AdminConfig): Admin;
  consumer(config: ConsumerConfig): Consumer;
  producer(config?: ProducerConfig): Producer;
  logger(): Logger;
}

/** Times are in milliseconds. */
export interface KafkaConfig {
  /** `host:port` of the brokers to begin with. */
  brokers: BrokersFunction | string[];
  /** Names this program in the brokers' logs and quotas. Default: "kafkajs". */
  clientId?: string;
  /** true, or the options of `tls.connect`. */
  ssl?: boolean | ConnectionOptions;
  sasl?: Mechanism | SASLOptions;
  /** Makes the sockets, their TLS included. */
  socketFactory?: ISocketFactory;
  /** Until a socket is connected. Default: 1,000. */
  connectionTimeout?: number;
  /** Until a SASL login has ended. Default: 10,000. */
  authenticationTimeout?: number;
  /** How long before its end a SASL session is renewed (KIP-368). Default: 10,000. */
  reauthenticationThreshold?: number;
  /** Until a response has come. Default: 30,000. */
  requestTimeout?: number;
  /** false switches `requestTimeout` off. */
  enforceRequestTimeout?: boolean;
  retry?: RetryOptions;
  /** Default: INFO. */
  logLevel?: logLevel;
  logCreator?: logCreator;
  /** Not in KafkaJS. `cluster.runtime(name)` of `@naru/testing` gives a test virtual time. */
  runtime?: object;
}

/** Called at each `connect`, and whenever no broker answers. */
export type BrokersFunction = () => Promise<string[]> | string[];

export type ISocketFactory = (target: ISocketFactoryArgs) => Socket;

export interface ISocketFactoryArgs {
  /** To be called when bytes can be sent. */
  onConnect: () => void;
  /** The option of the same name; null without it. */
  ssl: ConnectionOptions;
  host: string;
  port: number;
}
