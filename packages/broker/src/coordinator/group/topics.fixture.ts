import type { SubscribedTopic, TopicsView } from "./topics-view.ts";

/** Topic metadata that a test can create, expand and delete. Each change increments the version. */
export class TopicsRig implements TopicsView {
  readonly #byName = new Map<string, SubscribedTopic>();
  version = 0;
  newestTopicVersion = 0;

  byName(name: string): SubscribedTopic | undefined {
    return this.#byName.get(name);
  }

  byId(id: string): SubscribedTopic | undefined {
    return [...this.#byName.values()].find((topic) => topic.id === id);
  }

  names(): Iterable<string> {
    return this.#byName.keys();
  }

  /** Creates a topic. The default id keeps golden files readable. */
  create(name: string, partitionCount: number, id = name.padEnd(22, "A")): void {
    this.version += 1;
    this.newestTopicVersion = this.version;
    this.#byName.set(name, { id, name, partitionCount, racksOf: () => [] });
  }

  grow(name: string, partitionCount: number): void {
    this.version += 1;
    this.#byName.set(name, { ...this.#byName.get(name)!, partitionCount });
  }

  delete(name: string): void {
    this.version += 1;
    this.#byName.delete(name);
  }
}
