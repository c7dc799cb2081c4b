import { combinations, testBufferedBytes } from "./buffered-bytes.fixture.ts";

for (const combination of combinations) if (!combination.isInSample) testBufferedBytes(combination);
