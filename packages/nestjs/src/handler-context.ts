import "reflect-metadata";
import type { ExternalContextCreator } from "@nestjs/core";
import { isObservable, lastValueFrom } from "rxjs";

export type Called = (...words: unknown[]) => unknown;

/** Where Nest keeps what decorates a method's parameters: `@Payload()`, `@Ctx()` and others. */
const NEST_PARAMETERS = "__routeArguments__";
const PARAMETERS = "naru:parameters";
/** `RpcParamtype` of @nestjs/microservices. */
const PAYLOAD = 3;
const CONTEXT = 4;
/** Guards and the like that were written for microservices know this type. */
const CONTEXT_TYPE = "rpc";

/** Without parameter decorators a method gets the message and the record. */
const MESSAGE_AND_RECORD = {
  [`${PAYLOAD}:0`]: { index: 0, data: undefined, pipes: [] },
  [`${CONTEXT}:1`]: { index: 1, data: undefined, pipes: [] },
};

const parameters = {
  exchangeKeyForValue(type: number, data: unknown, [message, record]: unknown[]): unknown {
    const value = type === PAYLOAD ? message : record;
    return typeof data === "string" ? (value as Record<string, unknown> | null)?.[data] : value;
  },
};

/** The part of Nest's creator that this package changes; the last is private to its types. */
interface Creator {
  getParamValue(value: unknown, metadata: { type: unknown }, pipes: unknown[]): Promise<unknown>;
  transformToResult(result: unknown): Promise<unknown>;
  readonly externalErrorProxy: ErrorProxy;
}

interface ErrorProxy {
  createProxy(target: Called, filters: Pick<Filters, "next">, type: string): Called;
}

interface Filters {
  next(error: unknown, host: unknown): unknown;
  /** null or undefined when no filter is for this error. */
  invokeCustomFilters(error: unknown, host: unknown): unknown;
}

export interface FilterOptions {
  readonly commitOnReturnedError?: boolean | undefined;
}

/** A method's object, and the provider that it came from where each record has an object anew. */
export interface HandlerPlace {
  readonly instance: object;
  readonly method: string;
  readonly contextId?: { readonly id: number } | undefined;
  readonly providerId?: string | undefined;
}

/** Puts Nest's guards, interceptors, pipes and filters round the methods of listeners. */
export class HandlerContext {
  readonly #creator: ExternalContextCreator;

  constructor(creator: ExternalContextCreator, options: FilterOptions) {
    const nest = creator as unknown as Creator;
    this.#creator = Object.assign(Object.create(creator) as ExternalContextCreator, {
      // A pipe of the method or the application is for the message; it could not read a record.
      getParamValue: async (value: unknown, metadata: { type: unknown }, pipes: unknown[]) =>
        metadata.type === CONTEXT ? value : nest.getParamValue(value, metadata, pipes),
      transformToResult: resultOf,
      externalErrorProxy: errorsThatStand(nest.externalErrorProxy, options),
    });
  }

  /** The method as a listener calls it: with the message and the record. */
  wrap({ instance, method, contextId, providerId }: HandlerPlace): Called {
    const { constructor } = instance;
    const own: unknown = Reflect.getMetadata(NEST_PARAMETERS, constructor, method);
    Reflect.defineMetadata(PARAMETERS, own ?? MESSAGE_AND_RECORD, constructor, method);
    return this.#creator.create(
      instance,
      (instance as Record<string, Called>)[method]!,
      method,
      PARAMETERS,
      parameters,
      contextId,
      providerId,
      { guards: true, interceptors: true, filters: true },
      CONTEXT_TYPE,
    );
  }
}

/** An interceptor that lets nothing through has not failed. */
async function resultOf(result: unknown): Promise<unknown> {
  return isObservable(result) ? lastValueFrom(result, { defaultValue: undefined }) : result;
}

/**
 * An error stands, and the listener tries the record again, unless a filter returns a value in its
 * place. Nest does so for filters that are no async functions, and takes the promise of the others
 * for a value. What no filter catches it logs as an error; the listener has its own way to say so.
 */
function errorsThatStand(nest: ErrorProxy, options: FilterOptions): ErrorProxy {
  return {
    createProxy(target, filters, type) {
      const next = async (error: unknown, host: unknown): Promise<unknown> => {
        const answer = await resultOf((filters as Filters).invokeCustomFilters(error, host));
        if (answer === undefined || answer === null) throw error;
        // Filters written for GraphQL pass an error on by returning it.
        const isFailure = answer === error || isError(answer);
        if (isFailure && options.commitOnReturnedError !== true) throw answer;
        return answer;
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
