import type { OptionDeclaration } from "../command.ts";

export const kafkaHomeOption = {
  name: "kafka-home",
  kind: "text",
  value: "DIR",
  doc: "Apache Kafka's archive, unpacked: the folder that has libs/. Default: KAFKA_HOME.",
} as const satisfies OptionDeclaration;
