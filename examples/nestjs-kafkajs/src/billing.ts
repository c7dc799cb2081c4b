import "reflect-metadata";
import { Controller, Module, type INestMicroservice } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import {
  ClientKafka,
  Ctx,
  EventPattern,
  KafkaContext,
  KafkaRetriableException,
  MessagePattern,
  Payload,
  RpcException,
  Transport,
  type KafkaOptions,
} from "@nestjs/microservices";
import { Subject } from "rxjs";

interface Order {
  readonly id: number;
  readonly count: number;
}

const PRICE = 4;

/** Emits the outcome of each billing attempt. */
export const news = new Subject<string>();

@Controller()
class BillingController {
  readonly #tried = new Set<number>();

  @MessagePattern("order.price")
  price(@Payload() { count }: Order): { total: number } {
    if (count < 1) throw new RpcException("an order needs an item");
    return { total: count * PRICE };
  }

  // oxlint-disable-next-line no-unnecessary-type-arguments -- Without it, NestJS 12 rejects a typed context.
  @EventPattern<string>("order.placed")
  async bill(@Payload() { id, count }: Order, @Ctx() context: KafkaContext): Promise<void> {
    if (count > 9 && !this.#tried.has(id)) {
      this.#tried.add(id);
      news.next(`order ${id}: the bank is busy`);
      throw new KafkaRetriableException("the bank is busy");
    }
    const offset = String(Number(context.getMessage().offset) + 1);
    await context
      .getConsumer()
      .commitOffsets([{ topic: context.getTopic(), partition: context.getPartition(), offset }]);
    news.next(`order ${id}: billed`);
  }
}

@Module({ controllers: [BillingController] })
class BillingModule {}

function optionsOf(broker: string, groupId: string): NonNullable<KafkaOptions["options"]> {
  return {
    client: { brokers: [broker], connectionTimeout: 10_000 },
    consumer: { groupId, heartbeatInterval: 300 },
    subscribe: { fromBeginning: true },
  };
}

/** Creates the billing service, which commits offsets manually. `listen` starts its consumer. */
export function billingService(broker: string): Promise<INestMicroservice> {
  return NestFactory.createMicroservice<KafkaOptions>(BillingModule, {
    logger: false,
    transport: Transport.KAFKA,
    options: {
      ...optionsOf(broker, "billing"),

      run: { autoCommit: false },
    },
  });
}

/** Connects the client that requests prices and places orders. */
export async function shopClient(broker: string): Promise<ClientKafka> {
  const client = new ClientKafka(optionsOf(broker, "shop"));
  client.subscribeToResponseOf("order.price");
  await client.connect();
  return client;
}
