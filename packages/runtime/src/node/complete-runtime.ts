import type { Runtime } from "../runtime.ts";
import type { Workers } from "../workers.ts";
import { canonicalHostName, systemNameService } from "./canonical-host-name.ts";
import { nodeCrypto } from "./node-crypto.ts";

/** Returns the runtime with defaults for any members that a custom runtime lacks. */
export function completeRuntime(runtime: Runtime): Runtime {
  const { crypto = nodeCrypto } = runtime as Partial<Runtime>;
  const clock = withDefaults(runtime.clock, { keepAlive: () => ({ cancel() {} }) });
  const workers = withDefaults(runtime.workers, { threads: () => withoutClose(runtime.workers) });
  const network = withDefaults(runtime.network, {
    canonicalHostName: () => canonicalHostName(),
    addressesOf: (name) => systemNameService().addressesOf(name),
    descriptorsMax: Number.POSITIVE_INFINITY,
  });
  const added = Object.entries({ clock, crypto, network, workers });
  if (added.every(([name, part]) => Reflect.get(runtime, name) === part)) return runtime;
  return { clock, crypto, network, workers, disk: runtime.disk, random: runtime.random };
}

/** Methods are bound to `supplied`, because it may have private fields. */
function withDefaults<Part extends object>(supplied: Part, defaults: Partial<Part>): Part {
  if (Object.keys(defaults).every((name) => name in supplied)) return supplied;
  return new Proxy(defaults as Part, {
    get(_, name) {
      const member: unknown = Reflect.get(name in supplied ? supplied : defaults, name);
      return typeof member === "function" ? member.bind(supplied) : member;
    },
  });
}

/** Returns a view of a worker pool whose `close` does nothing, because its owner closes it. */
function withoutClose(workers: Workers): Workers {
  return {
    run: (...job) => workers.run(...job),
    threads: () => withoutClose(workers),
    close: async () => {},
  };
}
