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
export class Diary {
  readonly lines: string[] = [];
  heard = (): void => {};

  write(line: string): void {
    this.lines.push(line);
    this.heard();
  }
}

@Injectable()
export class Watch implements NestInterceptor {
  readonly #diary: Diary;

  constructor(diary: Diary) {
    this.#diary = diary;
  }

  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    this.#diary.write(`${context.getClass().name}.${context.getHandler().name} is called`);
    return next.handle();
  }
}

@Injectable()
export class Pass implements NestInterceptor {
  intercept(_context: ExecutionContext, next: CallHandler): Observable<unknown> {
    return next.handle();
  }
}

/** One of two request-scoped providers with an interceptor that consume the same topic. */
@Injectable({ scope: Scope.REQUEST })
@UseInterceptors(Pass)
export class Orders {
  readonly #diary: Diary;
  readonly #record: ListenerRecord;

  constructor(diary: Diary, @Inject(REQUEST) record: ListenerRecord) {
    this.#diary = diary;
    this.#record = record;
  }

  @KafkaListener({ topics: "customer-deleted", groupId: "orders" })
  archive(customer: string): void {
    this.#diary.write(`archived orders of ${customer}, offset ${this.#record.offset}`);
  }
}

@Injectable({ scope: Scope.REQUEST })
@UseInterceptors(Pass)
export class Users {
  readonly #diary: Diary;

  constructor(diary: Diary) {
    this.#diary = diary;
  }

  @KafkaListener({ topics: "customer-deleted", groupId: "users" })
  remove(customer: string): void {
    this.#diary.write(`removed ${customer}`);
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
  readonly #diary: Diary;

  constructor(diary: Diary) {
    this.#diary = diary;
  }

  @KafkaListener({ topics: "bytes", groupId: "bytes" })
  consume(message: string, { value, headers }: ListenerRecord): void {
    const bytes = value === null ? null : Buffer.from(value).toString("hex");
    this.#diary.write(`"${message}" ${bytes} ${String(headers.get("none"))}`);
  }
}

@Module({
  providers: [
    Diary,
    Orders,
    Users,
    Sender,
    Bytes,
    { provide: "ALIAS", useExisting: Bytes },
    { provide: APP_INTERCEPTOR, useClass: Watch },
  ],
})
class ComplaintsModule {}

export function complaintsModule(
  options: Parameters<typeof KafkaModule.forRoot>[0],
): DynamicModule {
  return {
    module: ComplaintsModule,
    imports: [KafkaModule.forRootAsync({ useFactory: async () => options })],
  };
}
