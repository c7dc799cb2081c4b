import { Injectable, Module, type DynamicModule } from "@nestjs/common";
import { KafkaListener, KafkaModule, type ListenerRecord } from "@naru/nestjs";

export function shareModule(
  options: Parameters<typeof KafkaModule.forRoot>[0],
  work: (record: ListenerRecord) => Promise<void>,
): DynamicModule {
  @Injectable()
  class Worker {
    @KafkaListener({ topics: "t", groupId: "workers", groupType: "share" })
    handle(_message: string, record: ListenerRecord): Promise<void> {
      return work(record);
    }
  }

  @Module({ providers: [Worker] })
  class ShareModule {}

  return { module: ShareModule, imports: [KafkaModule.forRoot(options)] };
}
