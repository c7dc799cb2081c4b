// Node cannot run decorators, so these programs apply them as functions.
import "reflect-metadata";
import { KafkaListeners, KafkaTemplate } from "@naru/listener";
import { KafkaListener, KafkaModule } from "@naru/nestjs";
import {
  Controller,
  Injectable,
  Logger,
  Module,
  type ModuleMetadata,
  type Type,
} from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import {
  ClientKafka,
  EventPattern,
  ServerKafka,
  Transport,
  type KafkaOptions,
} from "@nestjs/microservices";
import { firstValueFrom } from "rxjs";
import { naruOf, repeat, type Job, type JobContext } from "./job.ts";
import { orderOf, SINK, type Order } from "./orders.ts";

const REQUEST_TIMEOUT_MS = 60_000;

function handlerClass({ tick }: JobContext, decorator: MethodDecorator): Type {
  class Handler {
    async handle(): Promise<void> {
      tick();
    }
  }

  const { prototype } = Handler;
  Reflect.defineMetadata("design:paramtypes", [Object], prototype, "handle");
  decorator(prototype, "handle", Object.getOwnPropertyDescriptor(prototype, "handle")!);
  return Handler;
}

function moduleOf(metadata: ModuleMetadata): Type {
  // oxlint-disable-next-line typescript/no-extraneous-class -- Nest's modules are empty classes
  class AppModule {}
  Module(metadata)(AppModule);
  return AppModule;
}

function transportOptions({ bootstrap, groupId }: JobContext): Required<KafkaOptions>["options"] {
  const client = { brokers: [bootstrap], logLevel: 0 };
  return { client, consumer: { groupId }, subscribe: { fromBeginning: true } };
}

function requestConcurrency({ size }: JobContext): number {
  return size === "small" ? 100 : 1;
}

export const nestJobs = {
  nest(context) {
    const { bootstrap, size, groupId } = context;
    const handler = handlerClass(context, KafkaListener({ topics: size, groupId, json: true }));
    Injectable()(handler);

    const imports = [KafkaModule.forRoot({ bootstrapServers: bootstrap })];
    return NestFactory.createApplicationContext(moduleOf({ imports, providers: [handler] }), {
      logger: false,
    });
  },

  async nestPeer(context) {
    const handler = handlerClass(context, EventPattern(context.size));
    Controller()(handler);

    const options = {
      transport: Transport.KAFKA,
      options: transportOptions(context),
      logger: false as const,
    };
    const app = await NestFactory.createMicroservice(moduleOf({ controllers: [handler] }), options);
    await app.listen();
  },

  async reply(context) {
    const { groupId, size } = context;
    const options = { groupId, reply: true, ordering: "none", concurrency: 100 } as const;
    const listeners = new KafkaListeners(naruOf(context));
    listeners.listen(SINK, options, async (text) => (JSON.parse(text) as Order).total);
    await listeners.start();

    const template = new KafkaTemplate(naruOf(context));
    await repeat(context, requestConcurrency(context), (id) =>
      template.sendAndReceive(SINK, null, orderOf(id, size), { timeoutMs: REQUEST_TIMEOUT_MS }),
    );
  },

  async replyPeer(context) {
    Logger.overrideLogger(false);
    const server = new ServerKafka(transportOptions(context));
    server.addHandler(SINK, async ({ total }: Order) => total);
    await new Promise((resolve) => void server.listen(resolve));

    const client = new ClientKafka(transportOptions(context));
    client.subscribeToResponseOf(SINK);
    await client.connect();
    await repeat(context, requestConcurrency(context), (id) =>
      firstValueFrom(client.send(SINK, orderOf(id, context.size))),
    );
  },
} satisfies Record<string, Job>;
