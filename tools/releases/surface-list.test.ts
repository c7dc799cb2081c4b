import assert from "node:assert/strict";
import { test } from "node:test";
import { formatSurface, missingFrom, parseSurface } from "./surface-list.ts";

const released = parseSurface("# A comment: here\nvalues of a: x y\nHTTP routes: GET:/:id\n");

test("added names are accepted", () => {
  const today = parseSurface("values of a: x y z\nHTTP routes: GET:/:id\nmetrics: m\n");
  assert.equal(missingFrom(released, today).size, 0);
});

test("a released name is reported if it was removed or moved to another heading", () => {
  const today = parseSurface("values of a: x\ntypes of a: y\n");
  const missing = formatSurface(missingFrom(released, today));
  assert.equal(missing, "values of a: y\nHTTP routes: GET:/:id\n");
});

test("a listed exception is not reported", () => {
  const today = parseSurface("values of a: x\nHTTP routes: GET:/:id\n");
  assert.equal(missingFrom(released, today, parseSurface("values of a: y")).size, 0);
});
