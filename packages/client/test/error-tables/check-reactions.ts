// Goal: a client reacts to each error code as its table says, and no lasting error is silent.
// Method: a real broker in virtual time returns the code once, and then permanently. The reaction
// is derived only from the client's requests, errors and log.
//
// A small run checks one code for each API. Only a large run injects all the "other" codes.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { InterceptedRequest } from "@naru/broker/tools";
import { bySize, sample } from "@naru/harness/test-size";
import { errors, isRetriable, type ErrorName } from "@naru/protocol";
import { toError } from "@naru/runtime";
import { ErrorRig, type Operation, type Scenario } from "./error-rig.ts";
import type { ErrorRow, ErrorTable, Reaction } from "./reactions.ts";

const IS_EXHAUSTIVE = bySize({ small: false, medium: false, large: true });
const SAMPLE_COUNT = 2;
/** Longer than every default timeout of a call. */
const STALLED_MS = 300_000;
/** `default.api.timeout.ms`, and a margin. */
const REPORTED_WITHIN_S = 75;
/** A request and a lookup for every `retry.backoff.ms`, and background requests. */
const REQUESTS_PER_S_MAX = 30;
const RETRYING: ReadonlySet<Reaction> = new Set(["retry", "refresh", "rejoin"]);

interface Case {
  readonly api: string;
  readonly error: ErrorName;
  readonly scenario: Scenario;
}

type Failure = Error & { readonly code?: string; readonly abortable?: boolean };

/** Defines the tests of a table. Each of its APIs needs a scenario. */
export function checkReactions<Name extends string>(
  table: ErrorTable<Name>,
  scenarios: Readonly<Record<NoInfer<Name>, Scenario>>,
): void {
  for (const name of Object.keys(table.apis) as Name[]) {
    const { rows } = table.apis[name];
    const [api, scenario] = [name.split(" ")[0]!, scenarios[name]];
    const { unreported = [] } = scenario;

    for (const row of sample(rows)) {
      const expected = row.naru ?? row.java;
      const codes = sample(codesOf(row, rows));
      for (const error of codes) {
        test(`${table.client}, ${name}: one ${error} means ${expected}`, () =>
          runScenario(scenario, async (rig, operation) => {
            assert.equal(await observe(rig, operation, { api, error, scenario }), expected);
          }));
      }

      if (!RETRYING.has(expected) || unreported === "all") continue;
      const reported = codes.filter((error) => !unreported.includes(error));
      for (const error of IS_EXHAUSTIVE ? reported : reported.slice(0, 1)) {
        test(`${table.client}, ${name}: a lasting ${error} is reported`, () =>
          runScenario(scenario, (rig, operation) =>
            checkPersistentError(rig, operation, { api, error, scenario }),
          ));
      }
    }
  }
}

function codesOf(row: ErrorRow, rows: readonly ErrorRow[]): readonly ErrorName[] {
  if (typeof row.errors !== "string") return row.errors;

  const rowOf = (error: ErrorName): ErrorRow | undefined =>
    rows.find(({ errors: codes }) =>
      typeof codes === "string" ? codes === "other" || isRetriable(error) : codes.includes(error),
    );
  const all = (Object.keys(errors) as ErrorName[]).filter(
    (each) => each !== "NONE" && rowOf(each) === row,
  );
  return IS_EXHAUSTIVE ? all : all.slice(0, SAMPLE_COUNT);
}

function runScenario(
  scenario: Scenario,
  check: (rig: ErrorRig, operation: Operation) => Promise<void>,
): Promise<void> {
  const rig = new ErrorRig(scenario);
  const checkResult = rig.start().then((operation) => check(rig, operation));
  const stallTimeout = rig.advanceTime(STALLED_MS).then(() => assert.fail("the client stalled"));
  return rig.sim.run(Promise.race([checkResult, stallTimeout]));
}

function failureOf(operation: Operation): Promise<Failure | undefined> {
  return Promise.resolve()
    .then(operation)
    .then(() => undefined, toError);
}

/** Injects the error into one response, and returns the client's reaction. */
async function observe(rig: ErrorRig, operation: Operation, injected: Case): Promise<Reaction> {
  const { api, error, scenario } = injected;
  rig.inject(api, error, 1);
  const failure = await failureOf(operation);
  assert.equal(rig.injectedCount, 1, `the operation sent no ${api} request`);

  if (failure === undefined) {
    // After an injected error, the coordinator still has the old member id, and waits for it.
    assert.equal(
      rig.warnings.some((line) => !line.includes("the join has not completed")),
      scenario.loggedImmediately?.includes(error) ?? false,
      `logged: ${rig.warnings.join("\n")}`,
    );
    return rig.requests.map((request) => reactionOf(request, injected)).find(Boolean) ?? "ignore";
  }

  assert.ok(hasErrorCode(failure, error), `the error does not name the code: ${failure.message}`);
  if ((await failureOf(operation)) !== undefined) return "stop";
  return failure.abortable === true ? "abort" : "fail";
}

/** Returns the reaction that a request shows, or undefined for an unrelated request. */
function reactionOf(request: InterceptedRequest, { api, scenario }: Case): Reaction | undefined {
  const { memberEpoch } = request.body as { memberEpoch?: number };
  const lookups = scenario.lookup ? [scenario.lookup] : ["Metadata", "FindCoordinator"];
  if (request.api === api) return memberEpoch === 0 ? "rejoin" : "retry";
  if (lookups.includes(request.api)) return "refresh";
  if (request.api === "JoinGroup") return "rejoin";
  return api === "Fetch" && request.api === "ListOffsets" ? "reset" : undefined;
}

/** Checks that a lasting error is logged once or thrown, is retried with backoff, and ends. */
async function checkPersistentError(
  rig: ErrorRig,
  operation: Operation,
  { api, error }: Case,
): Promise<void> {
  const warningsWith = (text: string): string[] =>
    rig.warnings.filter((line) => line.includes(text));
  let failure: Failure | undefined;
  rig.inject(api, error, Infinity);
  const completion = failureOf(operation).then((thrown) => (failure = thrown));

  for (
    let seconds = 1;
    warningsWith(error).length === 0 && !hasErrorCode(failure, error);
    seconds += 1
  ) {
    assert.ok(seconds <= REPORTED_WITHIN_S, `not reported: ${rig.warnings.join("\n")}`);
    await rig.advanceTime(1_000);
    assert.ok(rig.requests.length <= (seconds + 1) * REQUESTS_PER_S_MAX, "a busy loop");
  }
  await rig.advanceTime(5_000);
  assert.ok(warningsWith(error).length <= 1, `logged repeatedly: ${rig.warnings.join("\n")}`);

  rig.clearFault();
  await completion;
  await operation();
  await rig.advanceTime(5_000);
  assert.equal(
    warningsWith("recovered.").length,
    warningsWith("Retrying.").length,
    rig.warnings.join("\n"),
  );
}

function hasErrorCode(failure: Failure | undefined, error: ErrorName): boolean {
  if (failure === undefined) return false;
  return failure.code === error || hasErrorCode(failure.cause as Failure | undefined, error);
}
