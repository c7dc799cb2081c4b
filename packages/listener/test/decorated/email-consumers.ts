// `decorators.cluster.test.ts` compiles this file with standard and with legacy decorators. Node.js
// cannot run either kind directly.
import {
  DltHandler,
  KafkaListener,
  RetryableTopic,
  type KafkaListeners,
  type ListenerRecord,
} from "@naru/listener";

const retryable = { attempts: 5, backoff: { delay: 1000, multiplier: 2 }, dltTopicSuffix: ".dlt" };
const email = { topics: "email.send", groupId: "email-send-group", concurrency: 3 };

export class EmailConsumer {
  readonly #onEvent: (event: string) => void;

  constructor(onEvent: (event: string) => void) {
    this.#onEvent = onEvent;
  }

  @KafkaListener(email)
  @RetryableTopic(retryable)
  async consume(message: string): Promise<void> {
    if (message === "bad") throw new Error("never");
    this.#onEvent(message);
  }

  @DltHandler()
  async dead(message: string, record: ListenerRecord): Promise<void> {
    this.#onEvent(`dead: ${message}, ${record.failure?.message}`);
  }
}

/** A third-party decorator that replaces the method with a wrapper. */
function upperCaseMessage(
  method: object,
  _partition: unknown,
  descriptor?: PropertyDescriptor,
): never {
  const original = (descriptor?.value ?? method) as (message: string) => string;
  const value = function wrapper(this: unknown, message: string): string {
    return original.call(this, message.toUpperCase());
  };
  return (descriptor === undefined ? value : { ...descriptor, value }) as never;
}

export class AuditedConsumer extends EmailConsumer {
  override async consume(message: string): Promise<void> {
    await super.consume(`overridden ${message}`);
  }

  @upperCaseMessage
  @RetryableTopic()
  @KafkaListener({ topics: "audit", groupId: "audit" })
  audit(message: string): string {
    void super.consume(message);
    return message;
  }
}

/** Misuses of the decorators, keyed by the expected error message. */
export const wrong: Readonly<Record<string, (listeners: KafkaListeners) => unknown>> = {
  "@KafkaListener on the method consume: the method already has this decorator. Apply it only once."() {
    class Doubled {
      @KafkaListener(email)
      @KafkaListener(email)
      consume(): void {}
    }
    return Doubled;
  },
  "@DltHandler on the static method dead: expected a method that is neither static nor private."() {
    class Static {
      readonly name = "static";

      // @ts-expect-error The type checker also rejects this.
      @DltHandler()
      static dead(): void {}
    }
    return Static;
  },
  "@KafkaListener on the field consume: expected a method that is neither static nor private."() {
    class Field {
      // @ts-expect-error The type checker also rejects this.
      @KafkaListener(email)
      consume = (): void => {};
    }
    return Field;
  },
  "Forgetful: consume has @RetryableTopic, but no @KafkaListener that names a topic."(listeners) {
    class Forgetful {
      @RetryableTopic()
      consume(): void {}
    }
    return listeners.register(new Forgetful());
  },
  "Twice: @DltHandler is on dead and buried, expected one method."(listeners) {
    class Once {
      @KafkaListener(email)
      @RetryableTopic()
      consume(): void {}

      @DltHandler()
      dead(): void {}
    }
    class Twice extends Once {
      @DltHandler()
      buried(): void {}
    }
    return listeners.register(new Twice());
  },
  "dltHandler is never called: it requires deadLetterTopic or retryableTopic."(listeners) {
    class Lively {
      @KafkaListener(email)
      consume(): void {}

      @DltHandler()
      dead(): void {}
    }
    return listeners.register(new Lively());
  },
  "Object: no method has @KafkaListener.": (listeners) => listeners.register({}),
};

export class Batched {
  @KafkaListener({ ...email, batch: true, ordering: "key", orderingKey: ({ value }) => value })
  consume(messages: readonly string[]): number {
    return messages.length;
  }
}

export class Mistyped {
  // @ts-expect-error A topic without a serde delivers strings.
  @KafkaListener(email)
  consume(order: { total: number }): number {
    return order.total;
  }
}
