// A NestJS application with the guide's consumer, and with pipes, guards, interceptors and filters.
// It is compiled as an ECMAScript module for NestJS 12, and as CommonJS for NestJS 10 and 11.
import {
  Catch,
  ForbiddenException,
  Inject,
  Injectable,
  Module,
  Scope,
  UseFilters,
  UseGuards,
  UseInterceptors,
  UsePipes,
  type CallHandler,
  type CanActivate,
  type DynamicModule,
  type ExceptionFilter,
  type ExecutionContext,
  type NestInterceptor,
  type OnModuleDestroy,
  type PipeTransform,
} from "@nestjs/common";
import { REQUEST } from "@nestjs/core";
import {
  DltHandler,
  KafkaListener,
  KafkaModule,
  KafkaTemplate,
  RetryableTopic,
  type ListenerRecord,
} from "@naru/nestjs";
import { EMPTY, type Observable } from "rxjs";

export interface Email {
  readonly to: string;
}

/** An ordered log of events, for assertions. */
@Injectable()
export class EventLog implements OnModuleDestroy {
  readonly lines: string[] = [];
  onWrite = (): void => {};
  /** The handler awaits this promise before it sends each email. */
  sending = Promise.resolve();

  write(line: string): void {
    this.lines.push(line);
    this.onWrite();
  }

  onModuleDestroy(): void {
    this.write("other providers end");
  }
}

@Injectable()
export class ParseEmail implements PipeTransform<string, Email> {
  transform(text: string): Email {
    return JSON.parse(text) as Email;
  }
}

export class NoSuchAddress extends Error {}

/** Handles only NoSuchAddress errors. */
@Catch(NoSuchAddress)
export class AddressFilter implements ExceptionFilter<NoSuchAddress> {
  readonly #eventLog: EventLog;

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
  }

  async catch(error: NoSuchAddress): Promise<string> {
    this.#eventLog.write(`filter: ${error.message}`);
    return "handled";
  }
}

/** Catches every error without handling it, because it returns nothing. */
@Catch()
export class PassThroughFilter implements ExceptionFilter<Error> {
  async catch(): Promise<void> {}
}

@Injectable()
export class NotForBob implements CanActivate {
  canActivate(context: ExecutionContext): boolean {
    return !context.switchToRpc().getData<string>().includes("bob");
  }
}

/** Skips emails to "nobody", which does not count as a failure. */
@Injectable()
export class SkipNobody implements NestInterceptor {
  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    const record = context.switchToRpc().getContext<ListenerRecord>();
    return record.value?.toString().includes("nobody") === true ? EMPTY : next.handle();
  }
}

@Injectable()
export class EmailConsumer {
  readonly #eventLog: EventLog;
  readonly #kafkaTemplate: KafkaTemplate;

  constructor(eventLog: EventLog, kafkaTemplate: KafkaTemplate) {
    this.#eventLog = eventLog;
    this.#kafkaTemplate = kafkaTemplate;
  }

  @UseGuards(NotForBob)
  @UseInterceptors(SkipNobody)
  @UsePipes(ParseEmail)
  @UseFilters(PassThroughFilter, AddressFilter)
  @KafkaListener({ topics: "email.send", groupId: "email-send-group", concurrency: 3 })
  @RetryableTopic({ attempts: 5, backoff: { delay: 1000 }, exclude: [ForbiddenException] })
  async consume(email: Email, record: ListenerRecord): Promise<void> {
    if (email.to === "unknown") throw new NoSuchAddress(email.to);
    if (email.to === "flaky" && record.attempt < 3) throw new Error("not yet");
    this.#eventLog.write(`attempt ${record.attempt} for ${email.to}`);
    await this.#eventLog.sending;
    await this.#kafkaTemplate.send("email.sent", email.to);
  }

  @DltHandler()
  dead(message: string, record: ListenerRecord): void {
    this.#eventLog.write(`dead: ${message}, ${record.failure?.message}`);
  }
}

/** Instantiated once per record. */
@Injectable({ scope: Scope.REQUEST })
export class SentConsumer {
  static count = 0;
  readonly #eventLog: EventLog;
  readonly #record: ListenerRecord;

  constructor(eventLog: EventLog, @Inject(REQUEST) record: ListenerRecord) {
    this.#eventLog = eventLog;
    this.#record = record;
    SentConsumer.count += 1;
  }

  @KafkaListener({ topics: "email.sent", groupId: "email-sent-group" })
  consume(message: string): void {
    const { offset } = this.#record;
    this.#eventLog.write(`sent to ${message}: consumer ${SentConsumer.count}, offset ${offset}`);
  }
}

@Module({ providers: [EventLog, EmailConsumer, SentConsumer] })
class EmailModule {}

export function emailModule(options: Parameters<typeof KafkaModule.forRoot>[0]): DynamicModule {
  return { module: EmailModule, imports: [KafkaModule.forRoot(options)] };
}
