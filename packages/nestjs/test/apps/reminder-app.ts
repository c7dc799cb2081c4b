import { Injectable, Module, type DynamicModule } from "@nestjs/common";
import { KafkaListener, KafkaModule, RetryableTopic, type ListenerRecord } from "@naru/nestjs";

export function reminderModule(
  options: Parameters<typeof KafkaModule.forRoot>[0],
  remind: (record: ListenerRecord) => void,
): DynamicModule {
  @Injectable()
  class Reminders {
    @KafkaListener({
      topics: "t",
      groupId: "reminders",
      delayMs: 60_000,
      rateLimit: { calls: 1, perMs: 10_000 },
    })
    @RetryableTopic({ attempts: 1 })
    handle(_message: string, record: ListenerRecord): void {
      remind(record);
    }
  }

  @Module({ providers: [Reminders] })
  class ReminderModule {}

  return { module: ReminderModule, imports: [KafkaModule.forRoot(options)] };
}
