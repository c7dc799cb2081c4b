import type { OptionDeclaration } from "../command.ts";

export const kafkaHomeOption = {
  name: "kafka-home",
  kind: "text",
  value: "DIR",
  doc: "Apache Kafka installation directory (contains libs/). Default: $KAFKA_HOME.",
} as const satisfies OptionDeclaration;
