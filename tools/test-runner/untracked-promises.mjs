// Stops Node's test runner from tracking every promise, which takes up to a third of the CPU time
// of a simulation. Only runs above the small size preload this file, so `npm test` does not.
//
// The runner tracks promises to find the test that caused an uncaught error. Such an error still
// fails the run, and is printed here with its stack. The runner has no option for this, so its
// async hook gets the internal field that `createHook({ trackPromises: false })` sets.
import { createRequire } from "node:module";

const loadInternal = createRequire(import.meta.url);
const { getHookArrays, kNoPromiseHook } = loadInternal("internal/async_hooks");
// Threads and forked processes of a test inherit this import, but have no hook.
const [[runnerHook]] = getHookArrays();

function reportUncaught(error) {
  console.error("test: uncaught error. Use --track-promises to find its test.\n", error);
  process.exitCode = 1;
}

// Node 22 does not have the field.
if (runnerHook !== undefined && kNoPromiseHook !== undefined) {
  runnerHook.disable();
  runnerHook[kNoPromiseHook] = true;
  runnerHook.enable();

  process.on("uncaughtExceptionMonitor", reportUncaught).on("unhandledRejection", reportUncaught);
}
