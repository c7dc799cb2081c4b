import "reflect-metadata";
import { Controller, Module, type INestMicroservice } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import {
  ClientKafka,
  MessagePattern,
  Payload,
  RpcException,
  Transport,
  type KafkaOptions,
} from "@nestjs/microservices";
import { lastValueFrom } from "rxjs";
import { until } from "@naru/harness/waiting";

const REPLIES = "to-naru.reply";
const JOIN_LIMIT_MS = 30_000;

/** A NestJS application that both sends requests and replies to them. */
export interface NestPeer extends AsyncDisposable {
  /** Sends a request to the topic to-naru. Rejects if the reply contains an error. */
  sendRequest(request: unknown): Promise<unknown>;
}

class Responder {
  answer(request: { readonly name?: string }): unknown {
    if (request.name === undefined) throw new RpcException({ code: 17, message: "no name" });
    return { greeting: `${request.name}, says NestJS` };
  }
}

// oxlint-disable-next-line typescript/no-extraneous-class -- NestJS modules are classes
class Application {}

/** Starts a NestJS server for the topic to-nest, and a client for the topic to-naru. */
export async function startNest(bootstrap: string): Promise<NestPeer> {
  decorate();
  const options: KafkaOptions = {
    transport: Transport.KAFKA,
    options: {
      client: { brokers: [bootstrap], logLevel: 0 },
      consumer: { groupId: "nest" },
      subscribe: { fromBeginning: true },
    },
  };
  const application: INestMicroservice = await NestFactory.createMicroservice(Application, {
    ...options,
    logger: false,
  });
  const client = new ClientKafka(options.options!);
  client.subscribeToResponseOf("to-naru");
  await Promise.all([application.listen(), client.connect()]);
  // The client cannot send requests until it is assigned a partition of the reply topic.
  await until(
    "NestJS reads replies",
    JOIN_LIMIT_MS,
    () => client.getConsumerAssignments()[REPLIES],
  );
  return {
    sendRequest: (request) => lastValueFrom(client.send("to-naru", request)),
    async [Symbol.asyncDispose]() {
      await Promise.all([application.close(), client.close()]);
    },
  };
}

/** Applies the decorators as plain functions, because Node does not support decorator syntax. */
function decorate(): void {
  const { prototype } = Responder;
  const descriptor = Object.getOwnPropertyDescriptor(prototype, "answer")!;
  MessagePattern("to-nest")(prototype, "answer", descriptor);
  Payload()(prototype, "answer", 0);
  Controller()(Responder);
  Module({ controllers: [Responder] })(Application);
}
