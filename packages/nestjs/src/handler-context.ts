import { advise } from "@naru/client/parts";
import "reflect-metadata";
import type { ExternalContextCreator } from "@nestjs/core";
import { isDltHandler, listenerDeclaration } from "./decorated-methods.ts";
import {
  listenerContextCreators,
  type ContextCreators,
  type GlobalEnhancerOptions,
} from "./global-enhancers.ts";
import { parsingHandler, takesJson } from "./dto-messages.ts";
import { jsonOptions } from "./listener-decorator.ts";
import { resultOf } from "./result-of.ts";
import { needsParsedMessage, unparsedProblem, type Parameter } from "./unparsed-messages.ts";
import { restoreMetadata } from "./wrapped-methods.ts";

export type AnyMethod = (...args: unknown[]) => unknown;

/** Nest's metadata key for parameter decorators such as `@Payload()` and `@Ctx()`. */
const NEST_PARAMETERS = "__routeArguments__";
const PARAMETERS = "naru:parameters";
/** `RpcParamtype` of @nestjs/microservices. */
const PAYLOAD = 3;
const CONTEXT = 4;
/** The context type that guards and interceptors for microservices expect. */
const CONTEXT_TYPE = "rpc";

const SET_JSON_HINT =
  "To parse messages, set json: true in @KafkaListener, or use a serde or a pipe. " +
  "If one is set, check whether the producer encodes its JSON twice.";
const DEAD_LETTER_HINT = "A dead letter may be invalid JSON, so parse it in the @DltHandler.";

/** Without parameter decorators a method gets the message and the record. */
const MESSAGE_AND_RECORD = {
  [`${PAYLOAD}:0`]: { index: 0, data: undefined, pipes: [] },
  [`${CONTEXT}:1`]: { index: 1, data: undefined, pipes: [] },
};

const paramsFactory = {
  exchangeKeyForValue(type: number, data: unknown, [message, record]: unknown[]): unknown {
    const value = type === PAYLOAD ? message : record;
    return typeof data === "string" ? (value as Record<string, unknown> | null)?.[data] : value;
  },
};

/** The members of ExternalContextCreator that are overridden. Its fields are private. */
interface Creator extends ContextCreators {
  getParamValue(value: unknown, metadata: { type: unknown }, pipes: unknown[]): Promise<unknown>;
  /** Returns a function that writes the method's arguments to `values`. */
  createPipesFn(
    pipes: unknown[],
    all: Parameter[],
  ): ((values: unknown[], message: unknown, record: unknown) => unknown) | null;
  transformToResult(result: unknown): Promise<unknown>;
  readonly externalErrorProxy: ErrorProxy;
  readonly handlerMetadataStorage: { readonly constructor: new () => object };
}

interface ErrorProxy {
  createProxy(target: AnyMethod, filters: Pick<Filters, "next">, type: string): AnyMethod;
}

interface Filters {
  next(error: unknown, host: unknown): unknown;
  /** Returns null or undefined if no filter matches the error. */
  invokeCustomFilters(error: unknown, host: unknown): unknown;
}

export interface HandlerOptions extends GlobalEnhancerOptions {
  readonly commitOnReturnedError?: boolean | undefined;
}

/** A handler method and its instance. The ids are set for request-scoped providers. */
export interface HandlerMethod {
  readonly instance: object;
  readonly method: string;
  readonly contextId?: { readonly id: number } | undefined;
  readonly providerId?: string | undefined;
}

/** Applies Nest's guards, interceptors, pipes and exception filters to listener methods. */
export class HandlerContext {
  readonly #creator: ExternalContextCreator;
  readonly #options: HandlerOptions;

  constructor(
    creator: ExternalContextCreator,
    options: HandlerOptions,
    scope = { hasScopedFilters: false },
  ) {
    const nest = creator as unknown as Creator;
    this.#options = options;
    this.#creator = Object.assign(Object.create(creator) as ExternalContextCreator, {
      ...listenerContextCreators(nest, options, scope),
      // Pipes apply only to the message, because they cannot handle the record argument.
      getParamValue: async (value: unknown, metadata: { type: unknown }, pipes: unknown[]) =>
        metadata.type === CONTEXT ? value : nest.getParamValue(value, metadata, pipes),
      transformToResult: resultOf,
      // NestJS 10 and 11 cache parameter types by class name, which two providers can share.
      handlerMetadataStorage: new nest.handlerMetadataStorage.constructor(),
      externalErrorProxy: rethrowingErrorProxy(nest.externalErrorProxy, options),
    });
  }

  /** Returns a function that the listener calls with the message and the record. */
  wrap({ instance, method, contextId, providerId }: HandlerMethod): AnyMethod {
    restoreMetadata(instance, method);

    const { constructor } = instance;
    const nestParameters: unknown = Reflect.getMetadata(NEST_PARAMETERS, constructor, method);
    Reflect.defineMetadata(PARAMETERS, nestParameters ?? MESSAGE_AND_RECORD, constructor, method);

    const name = `${constructor.name}.${method}`;
    const declaration = listenerDeclaration(instance, method);
    const keepsText = declaration !== undefined && jsonOptions.get(declaration) === false;
    const creator = isDltHandler(instance, method)
      ? this.#withUnparsedWarning(this.#deadLetterCreator(), { name, remedy: DEAD_LETTER_HINT })
      : keepsText
        ? this.#creator
        : this.#withUnparsedWarning(this.#creator, { name, remedy: SET_JSON_HINT });

    let parses = false;
    const createPipesFn: Creator["createPipesFn"] = (pipes, all) => {
      const payloads = all.filter(({ type }) => type === PAYLOAD);
      parses = takesJson(payloads, pipes);
      return (creator as unknown as Creator).createPipesFn(pipes, all);
    };

    const handler = (
      Object.assign(Object.create(creator), { createPipesFn }) as ExternalContextCreator
    ).create(
      instance,
      (instance as Record<string, AnyMethod>)[method]!,
      method,
      PARAMETERS,
      paramsFactory,
      contextId,
      providerId,
      { guards: true, interceptors: true, filters: true },
      CONTEXT_TYPE,
    );

    return parses && declaration !== undefined ? parsingHandler(handler, declaration) : handler;
  }

  /** Warns if the pipes leave a message unparsed for a parameter that needs it parsed. */
  #withUnparsedWarning(
    base: ExternalContextCreator,
    { name, remedy }: { readonly name: string; readonly remedy: string },
  ): ExternalContextCreator {
    const createPipesFn: Creator["createPipesFn"] = (pipes, all) => {
      const applyPipes = (base as unknown as Creator).createPipesFn(pipes, all);
      const checked = all.filter((each) => each.type === PAYLOAD && needsParsedMessage(each));
      if (applyPipes === null || checked.length === 0) return applyPipes;

      return async (values, message, record) => {
        await applyPipes(values, message, record);

        for (const parameter of checked) {
          const problem = unparsedProblem(parameter, { message, value: values[parameter.index] });
          if (problem === undefined) continue;

          const warning = `${name} ${problem} ${remedy}`;
          advise(this.#options, "NARU_NEST_UNPARSED_MESSAGE", warning, { subject: name });
        }
      };
    };

    return Object.assign(Object.create(base) as ExternalContextCreator, { createPipesFn });
  }

  /** Omits class and global pipes, which would reject an invalid record again as a dead letter. */
  #deadLetterCreator(): ExternalContextCreator {
    const shared = (this.#creator as unknown as Creator).pipesContextCreator;
    const pipesContextCreator: unknown = Object.assign(Object.create(shared), {
      getGlobalMetadata: () => [],
      reflectClassMetadata: () => [],
    });

    return Object.assign(Object.create(this.#creator) as ExternalContextCreator, {
      pipesContextCreator,
    });
  }
}

/**
 * Rethrows an error, so that the listener retries the record, unless a filter returns a value.
 * Nest's own proxy mistakes the promise of an async filter for such a value. It also logs uncaught
 * errors, which the listener already does.
 */
function rethrowingErrorProxy(nest: ErrorProxy, options: HandlerOptions): ErrorProxy {
  return {
    createProxy(target, filters, type) {
      const next = async (error: unknown, host: unknown): Promise<unknown> => {
        const result = await resultOf((filters as Filters).invokeCustomFilters(error, host));
        if (result === undefined || result === null) throw error;
        // Filters written for GraphQL pass an error on by returning it.
        const isFailure = result === error || isError(result);
        if (isFailure && options.commitOnReturnedError !== true) throw result;
        return result;
      };
      return nest.createProxy(target, { next }, type);
    },
  };
}

/** The tag recognizes errors of another realm, as in Jest. */
function isError(value: unknown): boolean {
  const tag = Object.prototype.toString.call(value);
  return tag === "[object Error]" || tag === "[object DOMException]";
}
