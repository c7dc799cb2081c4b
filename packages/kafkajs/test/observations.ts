import type * as KafkaJs from "@naru/kafkajs";

/** Returns an array that collects the payloads of one consumer event. */
export function collectPayloads<Key extends keyof KafkaJs.ConsumerPayloads>(
  consumer: KafkaJs.Consumer,
  key: Key,
): KafkaJs.ConsumerPayloads[Key][] {
  const all: KafkaJs.ConsumerPayloads[Key][] = [];
  consumer.on(consumer.events[key], ({ payload }: { payload: unknown }) =>
    all.push(payload as never),
  );
  return all;
}

/** Returns the result of a call, or the error that it throws. */
export async function resultOrError(call: () => unknown): Promise<unknown> {
  try {
    return await call();
  } catch (error) {
    return error;
  }
}
