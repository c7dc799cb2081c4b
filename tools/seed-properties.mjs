// test.mjs preloads this file, so that property tests are deterministic. NARU_PROPERTY_SEED selects
// another seed. A seed that a test sets explicitly takes precedence.
import * as fc from "fast-check";

const text = process.env.NARU_PROPERTY_SEED ?? "1";
if (!/^-?\d+$/.test(text)) throw new Error(`NARU_PROPERTY_SEED is '${text}', expected an integer.`);
fc.configureGlobal({ seed: Number(text) });
