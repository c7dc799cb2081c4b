import type { Runtime } from "../runtime.ts";
import type { Workers } from "../workers.ts";
import { canonicalHostName, systemNames } from "./canonical-host-name.ts";
import { nodeCrypto } from "./node-crypto.ts";

/** Adds the members that a runtime written for the first release lacks, without changing it. */
export function completeRuntime(runtime: Runtime): Runtime {
  const { crypto = nodeCrypto } = runtime as Partial<Runtime>;
  const clock = withDefaults(runtime.clock, { keepAlive: () => ({ cancel() {} }) });
  const workers = withDefaults(runtime.workers, { threads: () => shared(runtime.workers) });
  const network = withDefaults(runtime.network, {
    canonicalHostName: () => canonicalHostName(),
    addressesOf: (name) => systemNames().addressesOf(name),
    descriptorsMax: Number.POSITIVE_INFINITY,
  });
  const added = Object.entries({ clock, crypto, network, workers });
  if (added.every(([name, part]) => Reflect.get(runtime, name) === part)) return runtime;
  return { clock, crypto, network, workers, disk: runtime.disk, random: runtime.random };
}

/** Methods keep `given` as their receiver, because it may have private fields. */
function withDefaults<Part extends object>(given: Part, defaults: Partial<Part>): Part {
  if (Object.keys(defaults).every((name) => name in given)) return given;
  return new Proxy(defaults as Part, {
    get(_, name) {
      const member: unknown = Reflect.get(name in given ? given : defaults, name);
      return typeof member === "function" ? member.bind(given) : member;
    },
  });
}

/** Runs jobs on the same threads, and leaves closing them to their owner. */
function shared(workers: Workers): Workers {
  return {
    run: (...job) => workers.run(...job),
    threads: () => shared(workers),
    close: async () => {},
  };
}
