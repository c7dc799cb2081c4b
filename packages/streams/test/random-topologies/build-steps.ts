// Builds a trial's steps with Naru's DSL, using the functions of `kafka-streams/Topologies.java`.
import { serdes, topic, type Serde, type Topic } from "@naru/client";
import {
  stores,
  StreamsBuilder,
  windowedSerdes,
  type KStream,
  type ProcessorSupplier,
  type Windowed,
} from "@naru/streams";
import type { Step } from "./trial.ts";

/** A builder, stream, table or grouping, whose methods are called by name. */
interface DslObject {
  [operator: string]: (...args: unknown[]) => DslObject;
}
type Supplier = ProcessorSupplier<unknown, unknown, unknown, unknown>;

const valueSerdes: Record<Step["value"], Serde<unknown>> = {
  string: serdes.string,
  json: serdes.json(),
  long: serdes.long,
};

/** Appends operators to the stream that a step has created. */
export type Extend = (stream: KStream<unknown, unknown>, step: Step) => KStream<unknown, unknown>;

export function buildSteps(steps: readonly Step[], extend?: Extend): StreamsBuilder {
  const builder = new StreamsBuilder();
  const dslObjects: DslObject[] = [];
  for (const step of steps) {
    const { operator, name, store, windows, from = -1, other = -1 } = step;
    const options = {
      name,
      store,
      value: step.namesValue === true ? valueSerdes[step.value] : undefined,
    };
    const parent = dslObjects[from] ?? (builder as unknown as DslObject);
    if (steps[from]?.kind === "branches") dslObjects.push(parent[operator] as unknown as DslObject);
    else if (other >= 0)
      dslObjects.push(
        parent[operator]!(dslObjects[other], ...joinFunctions(step, steps[other]!), {
          ...options,
          ...windows,
        }),
      );
    else dslObjects.push(applyStep(step, steps[from], parent, options));
    if (extend !== undefined && step.kind === "stream")
      dslObjects.push(extend(dslObjects.pop() as never, step) as never);
  }
  return builder;
}

function applyStep(
  step: Step,
  parentStep: Step | undefined,
  parent: DslObject,
  options: object,
): DslObject {
  const { operator, windows, store } = step;
  if (step.topic !== undefined) return parent[operator]!(topicOf(step), options);
  if (operator === "suppress") return parent[operator]!({ ...options, until: "windowCloses" });
  const { passes, newKey, newValue, mix } = functionsOf(step);
  if (operator === "process") {
    const rows = stores.keyValue(store!, { value: valueSerdes[step.value] });
    const collector: Supplier = (context) => {
      const stateStore = context.getStateStore(rows);
      context.schedule(7, "streamTime", () => {
        for (const [key] of stateStore.all())
          context.forward({ key, value: stateStore.delete(key) });
      });
      return {
        process: ({ key, value }) =>
          stateStore.put(text(key), newValue(stateStore.get(text(key)), value)),
      };
    };
    return parent[operator]!(collector, { ...options, stores: [rows] });
  }
  const pair = (a: unknown, b: unknown): unknown[] => [newKey(a, b), newValue(a, b)];
  const add = (_: unknown, value: unknown, sum: unknown): unknown => mix(sum, value);
  const subtract = (_: unknown, value: unknown, sum: unknown): unknown => newValue(sum, value);
  const valueMapper: Supplier = (context) => ({
    process: ({ key, value }) => context.forward({ key, value: newValue(key, value) }),
  });
  const functions: Record<string, unknown[]> = {
    filter: [passes],
    filterNot: [passes],
    peek: [() => {}],
    selectKey: [newKey],
    map: [pair],
    flatMap: [(a: unknown, b: unknown) => [pair(a, b), pair(b, a)]],
    mapValues: [newValue],
    flatMapValues: [(a: unknown, b: unknown) => [newValue(a, b), newValue(b, a)]],
    split: [{ some: passes, others: "rest" }],
    processValues: [valueMapper],
    groupBy: [step.kind === "tableGroups" ? pair : newKey],
    reduce: [newValue],
    aggregate: step.key === "session" ? [() => "", add, add] : [() => "", add],
    ...(parentStep?.kind === "tableGroups" && {
      reduce: [mix, newValue],
      aggregate: [() => "", add, subtract],
    }),
  };
  return (windows === undefined ? parent : parent["windowedBy"]!(windows))[operator]!(
    ...(functions[operator] ?? []),
    options,
  );
}

function joinFunctions(step: Step, other: Step): unknown[] {
  const { newKey, mix } = functionsOf(step);
  if (step.operator === "merge") return [];
  return other.kind === "globalTable" || step.hasForeignKey ? [newKey, mix] : [mix];
}

function functionsOf({
  salt,
  throws,
}: Step): Record<"passes" | "newKey" | "newValue" | "mix", (a: unknown, b: unknown) => unknown> {
  const hash = (a: unknown, b: unknown): number => {
    const result =
      Buffer.from(text(a) + text(b) + salt).reduce((sum, byte) => (sum * 31 + byte) | 0, 0) >>> 1;
    if (throws === true && result % 7 === 0) throw new Error("injected");
    return result;
  };
  const mix = (a: unknown, b: unknown): string => `v${hash(a, b) % 9973}`;
  return {
    mix,
    passes: (a, b) => hash(a, b) % 3 !== 0,
    newKey: (a, b) => (hash(a, b) % 11 === 0 ? null : `k${hash(a, b) % 3}`),
    newValue: (a, b) => (hash(a, b) % 13 === 0 ? null : mix(a, b)),
  };
}

function text(part: unknown): string {
  if (part === null || typeof part !== "object") return String(part);
  const { key, window } = part as Windowed<string>;
  return `${key}@${window.start}-${window.end}`;
}

function topicOf({ topic: name, key, value }: Step): Topic {
  const windowed =
    typeof key === "number"
      ? windowedSerdes.time(serdes.string, key)
      : windowedSerdes.session(serdes.string);
  return topic(name!, {
    key: key === "string" ? serdes.string : windowed,
    value: valueSerdes[value],
  });
}
