// The tests edit a copy of this repository in memory, so a new place for the version fails them.
import assert from "node:assert/strict";
import * as path from "node:path";
import { test } from "node:test";
import { checkDependencies } from "../tidy/dependencies.ts";
import { manifestsOf } from "../tidy/manifests.ts";
import { isTest, readTree, type Tree, treeOf } from "../tidy/tree.ts";
import { type Release, repositoryUrlOf, versionEdits } from "./version-edits.ts";

const URL = "https://example.com/owner/naru";
const repository = readTree(path.join(import.meta.dirname, "../.."));
const current = versionOf(repository, "naru");

function release(tree: Tree, options: Release): Tree {
  const edits = new Map(versionEdits(tree, options).map((file) => [file.path, file]));
  return tree.map((file) => edits.get(file.path) ?? file);
}

function textOf(tree: Tree, name: string): string {
  return tree.find((file) => file.path === name)!.text;
}

function versionOf(tree: Tree, name: string): string {
  return manifestsOf(tree).find((manifest) => manifest.name === name)!.version;
}

test("no source file or tarball name keeps the old version", () => {
  const released = release(repository, { version: "91.2.3" });

  const version = current.replaceAll(".", "\\.");
  const inSource = new RegExp(`(?<![\\d.])${version}(?![\\d.])`);
  const inTarball = new RegExp(`naru[a-z-]*-${version}\\.tgz`);
  const stale = released.filter(({ path, text }) =>
    /^packages\/[^/]+\/src\/.*\.ts$/.test(path) && !isTest(path)
      ? inSource.test(text)
      : !path.startsWith("tools/publishing/") && inTarball.test(text),
  );
  assert.deepEqual(
    stale.map((file) => file.path),
    [],
  );
  assert.deepEqual(checkDependencies(released), []);
});

test("the lock file matches the manifests, and other packages are unchanged", () => {
  const released = release(repository, { version: "91.2.3" });

  const before = JSON.parse(textOf(repository, "package-lock.json")).packages;
  const { packages, version } = JSON.parse(textOf(released, "package-lock.json"));
  assert.equal(version, "91.2.3");
  for (const manifest of manifestsOf(released).filter(({ directory }) => directory in packages)) {
    const { version, dependencies = {}, devDependencies = {} } = packages[manifest.directory];
    assert.equal(version, manifest.version);
    assert.deepEqual(dependencies, manifest.dependencies);
    assert.deepEqual(devDependencies, manifest.devDependencies);
  }
  for (const packagePath of Object.keys(packages).filter((each) => each.includes("node_modules/")))
    assert.deepEqual(packages[packagePath], before[packagePath]);
});

test("a new version raises the drop-in's minor version, and repeating it changes nothing", () => {
  const minor = Number(versionOf(repository, "@naru/kafkajs").split(".")[1]);
  const options = { version: "91.2.3", repositoryUrl: URL };

  const released = release(repository, options);

  assert.equal(versionOf(released, "@naru/kafkajs"), `2.${minor + 1}.0`);
  assert.match(
    textOf(released, "examples/nestjs-kafkajs/package.json"),
    new RegExp(`naru-kafkajs-2.${minor + 1}.0.tgz`),
  );
  assert.deepEqual(versionEdits(released, options), []);
});

test("the repository URL reaches the published manifests and the pages, and can change", () => {
  const first = release(repository, { version: current, repositoryUrl: `${URL}-old.git` });
  const released = release(first, { version: current, repositoryUrl: `${URL}/` });

  assert.equal(repositoryUrlOf(released), URL);
  assert.deepEqual(JSON.parse(textOf(released, "packages/client/package.json")).repository, {
    type: "git",
    url: `git+${URL}.git`,
    directory: "packages/client",
  });
  assert.doesNotMatch(textOf(released, "harness/package.json"), /repository/);
  assert.ok(textOf(released, "CONTRIBUTING.md").includes(`git clone ${URL} `));
  const pages = released.filter((file) => file.path.endsWith(".md"));
  assert.ok(pages.every(({ text }) => !/<[^>]*this repository>|naru-old/.test(text)));
});

test("the changelog's unreleased section gets the version", () => {
  const tree = treeOf({
    "package.json": `{ "name": "naru", "version": "0.9.0" }`,
    "CHANGELOG.md": "## Unreleased\n\n## 0.9.0\n",
  });
  assert.equal(
    textOf(release(tree, { version: "0.10.0" }), "CHANGELOG.md"),
    "## 0.10.0\n\n## 0.9.0\n",
  );
});

test("an invalid or lower version, and an invalid URL, are rejected", () => {
  for (const version of ["v1.2.3", "1.2", "1.02.3", "1.2.3-rc.1", ""])
    assert.throws(() => versionEdits(repository, { version }), /not a version of the form/);
  assert.throws(() => versionEdits(repository, { version: "0.0.9" }), /lower than the current/);

  const urls = ["git@example.com:o/n.git", "https://example.com", "https://u:p@example.com/o/n"];
  for (const repositoryUrl of urls)
    assert.throws(() => versionEdits(repository, { version: current, repositoryUrl }), /HOST/);
});
