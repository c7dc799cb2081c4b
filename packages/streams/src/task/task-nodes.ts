import type { Process } from "../processors/node-context.ts";
import type { Steps } from "../state/steps.ts";
import type { StreamRecord } from "../stream-record.ts";
import { isStreamsError } from "../streams-error.ts";
import type { PlanNode, ProcessorNode, SourceNode } from "../topology/plan.ts";
import { AsyncMapper } from "./async-mapper.ts";
import { TaskErrorHandler } from "./error-handler.ts";
import { createSink } from "./sink.ts";
import { StageContext, type StagedTask } from "./stage-context.ts";
import type { Stage } from "./stage.ts";
import type { TaskHost } from "./task-host.ts";

type Fail = (record: StreamRecord, error: unknown) => void;

/** Instantiates the nodes of a task in their stages, and connects them. */
export class TaskNodes {
  readonly #host: TaskHost;
  readonly #task: StagedTask;
  readonly #errorHandler: TaskErrorHandler;
  readonly #contexts: ReadonlyMap<Stage, StageContext>;
  readonly #childNodes = new Map<string, ChildNodes>();

  /** `stageNumbers` lists parents before their children. */
  constructor(host: TaskHost, task: StagedTask, stageNumbers: ReadonlyMap<PlanNode, number>) {
    const { stages, first } = task.pipeline;
    this.#host = host;
    this.#task = task;
    this.#errorHandler = new TaskErrorHandler(host, task.id);
    this.#contexts = new Map(stages.map((stage) => [stage, new StageContext(host, task, stage)]));

    for (const [node, number] of stageNumbers) {
      if (node.kind === "source") this.#childNodes.set(node.name, new ChildNodes(first));
      else this.#add(node, stages[number]!);
    }
  }

  /** Returns the function that processes the records of a source. */
  forwardOf({ name }: SourceNode): Process {
    return this.#childNodes.get(name)!.forward;
  }

  #add(node: Exclude<PlanNode, SourceNode>, stage: Stage): void {
    const work =
      node.kind === "sink"
        ? createSink(node, this.#host, this.#errorHandler)
        : this.#processor(node, stage);
    const process = guardProcess(stage, work, this.#failureHandler(stage, node.name));
    for (const parent of node.parents) this.#childNodes.get(parent)!.add(node.name, stage, process);
  }

  #processor(node: ProcessorNode, stage: Stage): Process {
    const { mapping } = node;
    if (mapping === undefined) return this.#create(node, stage);

    const mapper = new AsyncMapper({
      mapping,
      stage,
      node: node.name,
      host: this.#host,
      forward: this.#create(node, stage.next!),
      fail: this.#failureHandler(stage.next!, node.name),
    });
    stage.mappers.push(mapper);
    this.#task.onClose(() => mapper.close());
    return mapper.process;
  }

  #create({ name, stores, create }: ProcessorNode, stage: Stage): Process {
    const { pipeline } = this.#task;
    const task = this.#contexts.get(stage)!;
    for (const store of stores.map((spec) => task.store(spec.name))) {
      stage.stores.add(store);
      store.sendToChangelog &&= stage.log;
      pipeline.hasStateAhead ||= stage !== pipeline.last;
    }

    const childNodes = new ChildNodes(stage);
    const fail = this.#failureHandler(stage, name);
    this.#childNodes.set(name, childNodes);
    return create({
      name,
      task,
      forward: childNodes.forward,
      children: childNodes.children,
      drop: this.#errorHandler.drop.bind(this.#errorHandler, name),
      fail,
      guard: (work) => guardProcess(stage, work, fail),
      inSteps: (record, steps) => stage.agenda.start(guardedSteps(record, steps, fail)),
    });
  }

  /** Failures reach the exception handler in the last stage, after earlier results. */
  #failureHandler(stage: Stage, node: string): Fail {
    const handle = stage.route(this.#task.pipeline.last, ([record, error]: Parameters<Fail>) =>
      this.#errorHandler.handle("processing", node, record, error),
    );
    return (record, error) => {
      if (isStreamsError(error)) throw error;
      handle([record, error]);
    };
  }
}

function guardProcess({ agenda }: Stage, work: Process, fail: Fail): Process {
  return function process(record) {
    if (agenda.isSuspended) return agenda.defer(process, record);
    try {
      work(record);
    } catch (error) {
      fail(record, error);
    }
  };
}

function* guardedSteps(record: StreamRecord, steps: Steps, fail: Fail): Steps {
  try {
    yield* steps;
  } catch (error) {
    fail(record, error);
  }
}

/** The children of a node. */
class ChildNodes {
  readonly children = new Map<string, Process>();
  readonly #stage: Stage;
  readonly #orderedChildren: Process[] = [];

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  readonly forward: Process = (record) => {
    for (const child of this.#orderedChildren) child(record);
  };

  add(name: string, stage: Stage, process: Process): void {
    const child = this.#stage.route(stage, process);
    this.children.set(name, child);
    this.#orderedChildren.push(child);
  }
}
