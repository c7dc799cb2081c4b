// Loads the model with counters for the listener's marks. Import nothing that loads the listener
// before this module.
import { instrumentMarks, type Mark } from "@naru/harness/marks";

export const marks: readonly Mark[] = instrumentMarks(new URL("../../src", import.meta.url));

// A static import would be loaded before the marks are instrumented.
export const { runModel } = await import("./listener-model.ts");
