// A request with its reply, and an event whose handler fails once. README.md says how to run it.
//
//   billing is connected
//   12 items cost 48
//   order 1: the bank is busy
//   order 1: billed
//   billing is stopped
//   billing is disconnected
import { filter, firstValueFrom } from "rxjs";
import { billingService, news, shopClient } from "./billing.ts";

async function main(broker = "localhost:9092"): Promise<void> {
  const billing = await billingService(broker);
  billing.status.subscribe((status) => console.log(`billing is ${status}`));
  news.subscribe(console.log);
  await billing.listen();
  const shop = await shopClient(broker);

  const order = { id: 1, count: 12 };
  const { total } = await firstValueFrom(shop.send<{ total: number }>("order.price", order));
  console.log(`${order.count} items cost ${total}`);

  shop.emit("order.placed", order);
  await firstValueFrom(news.pipe(filter((line) => line.endsWith("billed"))));

  await shop.close();
  await billing.close();
}

void main(process.argv[2]);
