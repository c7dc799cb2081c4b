import { serdes, topic } from "@naru/client";
import { StreamsBuilder } from "@naru/streams";

const text = { key: serdes.string, value: serdes.string };

export const builder = new StreamsBuilder();
const sales = builder.stream(topic("sales", text)).selectKey((_key, sale) => sale?.[0]);
sales.mapValues((sale) => `${sale}+`, text).groupByKey().count({ store: "totals" });
sales.mapValues((sale) => `${sale}!`, text).groupByKey().reduce((_, sale) => sale, { store: "latest" });

export const effects: unknown[] = [];
sales.foreach((_key, sale) => effects.push(sale));
