/** The key under which the listener decorators record their options for each method. */
const MARKS = Symbol.for("naru.listener.marks");

interface Marks {
  readonly KafkaListener?: object;
  readonly DltHandler?: true;
}

/** Returns whether a method has `@DltHandler`, in its own class or in a superclass. */
export function isDltHandler(object: object, method: string): boolean {
  return marksOf(object).get(method)?.DltHandler === true;
}

/** Returns the options of each `@KafkaListener`. A subclass inherits the identical objects. */
export function listenerDeclarations(object: object): object[] {
  return [...marksOf(object).values()].flatMap(({ KafkaListener }) => KafkaListener ?? []);
}

function marksOf(object: object | null): Map<string, Marks> {
  if (object === null) return new Map();

  const all = marksOf(Object.getPrototypeOf(object));
  const ownMarks: Map<string, Marks> | undefined = Reflect.get(object, MARKS);
  for (const [method, marks] of ownMarks ?? []) all.set(method, { ...all.get(method), ...marks });
  return all;
}
