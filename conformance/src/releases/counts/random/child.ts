// The process of a `LoadProcess`. Its argument is the directory of a checkout.
import type { Load } from "../loads/load.ts";
import { runLoad } from "../loads/run-load.ts";
import { loadPackages } from "../packages.ts";

const naru = await loadPackages(process.argv[2]!);

process.on("message", ({ load, seed }: { load: Load; seed: number }) => {
  void runLoad(load, naru, seed).then((outcome) => process.send!(outcome));
});
process.on("disconnect", () => process.exit());
