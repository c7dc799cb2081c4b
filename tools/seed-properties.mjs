// Loaded before every test by test.mjs, so that property tests give the same result on every run.
// NARU_PROPERTY_SEED chooses another seed. A test that names its own seed keeps it.
import fc from "fast-check";

const given = process.env.NARU_PROPERTY_SEED ?? "1";
if (!/^-?\d+$/.test(given))
  throw new Error(`NARU_PROPERTY_SEED is '${given}', expected an integer.`);
fc.configureGlobal({ seed: Number(given) });
