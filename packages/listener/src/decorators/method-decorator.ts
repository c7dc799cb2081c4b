import type { RetryableTopicOptions } from "../retryable-topic-options.ts";
import type { KafkaListenerOptions } from "./kafka-listener-options.ts";

/** The decorator options of one method, by decorator name. */
export interface MethodMetadata {
  readonly KafkaListener?: Omit<KafkaListenerOptions, "batch">;
  readonly RetryableTopic?: RetryableTopicOptions;
  readonly DltHandler?: true;
}

/**
 * A decorator for methods of type `Method`. Works as a standard decorator and as a legacy one
 * (`experimentalDecorators`).
 */
export interface ListenerDecorator<Method> {
  (
    method: Method,
    context: ClassMethodDecoratorContext & { readonly static: false; readonly private: false },
  ): void;
  <M extends Method>(
    prototype: object,
    name: string | symbol,
    descriptor: TypedPropertyDescriptor<M>,
  ): void;
}

type MetadataByMethod = Map<string | symbol, MethodMetadata>;

/**
 * The key of the decorator metadata. Legacy decorators store it on the prototype. Standard
 * decorators have no access to the prototype and store it on the instance. The symbol is global so
 * that several copies of this package share it.
 */
const METADATA = Symbol.for("naru.listener.marks");
/** The key of each method's functions before wrapping. `@naru/nestjs` reads their guards. */
const ORIGINALS = Symbol.for("naru.listener.originals");
/** The names of the decorators already applied to each method. */
const decorated = new WeakMap<object, Set<string>>();

/** Creates a decorator that attaches this metadata to a method. */
export function methodDecorator<Method>(metadata: MethodMetadata): ListenerDecorator<Method> {
  const [decorator = ""] = Object.keys(metadata);
  return (target: unknown, descriptorOrContext?: unknown, descriptor?: unknown): void => {
    const { kind, name, method } =
      typeof descriptorOrContext === "object" && descriptorOrContext !== null
        ? standardTarget(target, descriptorOrContext as ClassMethodDecoratorContext)
        : legacyTarget(target, descriptorOrContext, descriptor);
    const label = `@${decorator} on the ${kind} ${String(name)}`;
    if (kind !== "method") {
      throw new TypeError(`${label}: expected a method that is neither static nor private.`);
    }
    rejectDuplicateDecorator(method, decorator, label);

    if (typeof descriptorOrContext !== "object") {
      recordOriginals(target as object, name, method);
      return addMetadata(target as object, name, metadata);
    }
    (descriptorOrContext as ClassMethodDecoratorContext).addInitializer(
      function addInstanceMetadata(this: unknown) {
        addMetadata(this as object, name, metadata);
      },
    );
  };
}

/**
 * Returns the decorator metadata of all methods of an object or prototype. A subclass overrides
 * inherited metadata per decorator.
 */
export function decoratorMetadataOf(consumer: object): MetadataByMethod {
  const merged: MetadataByMethod = new Map();
  const chain: object[] = [];
  for (let each: object | null = consumer; each !== null; each = Object.getPrototypeOf(each)) {
    chain.unshift(each);
  }
  for (const each of chain) {
    for (const [name, metadata] of ownMetadata(each) ?? []) {
      merged.set(name, { ...merged.get(name), ...metadata });
    }
  }
  return merged;
}

function addMetadata(holder: object, name: string | symbol, metadata: MethodMetadata): void {
  let all = ownMetadata(holder);
  if (all === undefined) {
    all = new Map();
    Object.defineProperty(holder, METADATA, { value: all });
  }
  all.set(name, { ...all.get(name), ...metadata });
}

function recordOriginals(prototype: object, name: string | symbol, method: object): void {
  if (!Object.hasOwn(prototype, ORIGINALS)) {
    Object.defineProperty(prototype, ORIGINALS, { value: new Map() });
  }

  // The prototype keeps the declared function until all legacy decorators have run.
  const originals: Map<string | symbol, object[]> = Reflect.get(prototype, ORIGINALS);
  originals.set(name, [method, ...(originals.get(name) ?? [Reflect.get(prototype, name)])]);
}

function ownMetadata(holder: object): MetadataByMethod | undefined {
  return Object.hasOwn(holder, METADATA)
    ? (holder as { [METADATA]: MetadataByMethod })[METADATA]
    : undefined;
}

function rejectDuplicateDecorator(method: object, decorator: string, label: string): void {
  const decorators = decorated.get(method) ?? new Set();
  if (decorators.has(decorator)) {
    throw new TypeError(`${label}: the method already has this decorator. Apply it only once.`);
  }
  decorated.set(method, decorators.add(decorator));
}

interface DecoratorTarget {
  /** "method" if valid. Otherwise the kind of target, for the error message. */
  readonly kind: string;
  readonly name: string | symbol;
  readonly method: object;
}

function standardTarget(target: unknown, context: ClassMethodDecoratorContext): DecoratorTarget {
  const { name, kind, static: isStatic, private: isPrivate } = context;
  const prefix = `${isStatic ? "static " : ""}${isPrivate ? "private " : ""}`;
  return { kind: `${prefix}${kind}`, name, method: target as object };
}

function legacyTarget(target: unknown, name: unknown, descriptor: unknown): DecoratorTarget {
  const method = (descriptor as PropertyDescriptor | undefined)?.value as unknown;
  const targetOfKind = (kind: string): DecoratorTarget => ({
    kind,
    name: name as string | symbol,
    method: method as object,
  });
  if (name === undefined)
    return { ...targetOfKind("class"), name: (target as { name: string }).name };
  if (typeof descriptor === "number") return targetOfKind("parameter of");
  if (typeof method !== "function") return targetOfKind("field");
  return targetOfKind(typeof target === "function" ? "static method" : "method");
}
