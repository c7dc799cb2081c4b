// Type tests for listener handlers. This file is compiled, not run.
import { serdes, topic } from "naru/client";
import { readDeadLetter, type ListenerRecord } from "naru/listener";
import { KafkaListener, TypedKafkaListener } from "naru/nestjs";

export const weights = topic("weights", { key: serdes.string, value: serdes.double });

export class Scales {
  @TypedKafkaListener({ topics: weights })
  right(_grams: number | null, _record: ListenerRecord<typeof weights>) {}

  // @ts-expect-error -- the topic's values are numbers
  @TypedKafkaListener({ topics: weights })
  wrong(_grams: string) {}

  @KafkaListener({ topics: weights })
  transformedByPipe(_grams: string) {}
}

export async function dltHandler(_message: string, record: ListenerRecord) {
  const letter = await readDeadLetter(weights, record);
  // @ts-expect-error -- deserialization may have failed
  void letter.value;
  if (letter.success) [letter.key, letter.value] satisfies [string | null, number | null];
  return letter;
}
