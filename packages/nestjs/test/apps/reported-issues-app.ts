// One provider for each problem that users have reported with other NestJS Kafka integrations.
import {
  Inject,
  Injectable,
  Module,
  Scope,
  UseInterceptors,
  type CallHandler,
  type DynamicModule,
  type ExecutionContext,
  type NestInterceptor,
  type OnApplicationShutdown,
  type OnModuleInit,
} from "@nestjs/common";
import { APP_INTERCEPTOR, REQUEST } from "@nestjs/core";
import { KafkaListener, KafkaModule, KafkaTemplate, type ListenerRecord } from "@naru/nestjs";
import type { Observable } from "rxjs";

@Injectable()
export class EventLog {
  readonly lines: string[] = [];
  onWrite = (): void => {};

  write(line: string): void {
    this.lines.push(line);
    this.onWrite();
  }
}

@Injectable()
export class LoggingInterceptor implements NestInterceptor {
  readonly #eventLog: EventLog;

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
  }

  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    this.#eventLog.write(`${context.getClass().name}.${context.getHandler().name} is called`);
    return next.handle();
  }
}

@Injectable()
export class PassThroughInterceptor implements NestInterceptor {
  intercept(_context: ExecutionContext, next: CallHandler): Observable<unknown> {
    return next.handle();
  }
}

/** One of two request-scoped providers with an interceptor that consume the same topic. */
@Injectable({ scope: Scope.REQUEST })
@UseInterceptors(PassThroughInterceptor)
export class Orders {
  readonly #eventLog: EventLog;
  readonly #record: ListenerRecord;

  constructor(eventLog: EventLog, @Inject(REQUEST) record: ListenerRecord) {
    this.#eventLog = eventLog;
    this.#record = record;
  }

  @KafkaListener({ topics: "customer-deleted", groupId: "orders" })
  archive(customer: string): void {
    this.#eventLog.write(`archived orders of ${customer}, offset ${this.#record.offset}`);
  }
}

@Injectable({ scope: Scope.REQUEST })
@UseInterceptors(PassThroughInterceptor)
export class Users {
  readonly #eventLog: EventLog;

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
  }

  @KafkaListener({ topics: "customer-deleted", groupId: "users" })
  remove(customer: string): void {
    this.#eventLog.write(`removed ${customer}`);
  }
}

/** Sends during module initialization and during shutdown. */
@Injectable()
export class Sender implements OnModuleInit, OnApplicationShutdown {
  readonly #kafkaTemplate: KafkaTemplate;

  constructor(kafkaTemplate: KafkaTemplate) {
    this.#kafkaTemplate = kafkaTemplate;
  }

  onModuleInit(): void {
    for (const value of ["1", "2", "3"]) void this.#kafkaTemplate.send("life", value);
  }

  async onApplicationShutdown(): Promise<void> {
    await this.#kafkaTemplate.send("life", "end");
  }
}

@Injectable()
export class Bytes {
  readonly #eventLog: EventLog;

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
  }

  @KafkaListener({ topics: "bytes", groupId: "bytes" })
  consume(message: string, { value, headers }: ListenerRecord): void {
    const bytes = value === null ? null : Buffer.from(value).toString("hex");
    this.#eventLog.write(`"${message}" ${bytes} ${String(headers.get("none"))}`);
  }
}

@Module({
  providers: [
    EventLog,
    Orders,
    Users,
    Sender,
    Bytes,
    { provide: "ALIAS", useExisting: Bytes },
    { provide: APP_INTERCEPTOR, useClass: LoggingInterceptor },
  ],
})
class ReportedIssuesModule {}

export function reportedIssuesModule(
  options: Parameters<typeof KafkaModule.forRoot>[0],
): DynamicModule {
  return {
    module: ReportedIssuesModule,
    imports: [
      KafkaModule.forRootAsync({ useFactory: async () => options, inheritAppConfig: true }),
    ],
  };
}
