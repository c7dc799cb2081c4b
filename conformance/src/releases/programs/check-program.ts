import assert from "node:assert/strict";

/** A break may depend on a random choice, so a listed program runs until it fails. */
const RUN_COUNT_MAX = 12;

/** A program that follows a release's documentation. */
export interface ReleasedProgram {
  readonly name: string;
  /** The paths of its TypeScript files, relative to the project. */
  readonly files: readonly string[];
  /** Runs the program and checks its result. Without it, the program is only compiled. */
  readonly run?: () => Promise<void>;
}

/** Returns the bold text that starts each upgrade step of the changelog's newest version. */
export function upgradeStepsOf(changelog: string): string[] {
  const [, newest = ""] = changelog.split(/^## /m);
  const steps = newest.split(/^### /m).find((section) => section.startsWith("Upgrade steps\n"));
  return steps?.match(/(?<=^- \*\*).*?(?=\*\*)/gm) ?? [];
}

/** Runs a program, which must fail if it has an upgrade step, and must pass otherwise. */
export async function checkProgram(
  { files, run }: ReleasedProgram,
  {
    compilerErrors,
    step,
    changelog,
  }: { compilerErrors: readonly string[]; step: string | undefined; changelog: string },
): Promise<void> {
  const compileAndRun = async (): Promise<void> => {
    const errors = compilerErrors.filter((error) =>
      files.some((file) => error.startsWith(`${file}(`)),
    );
    assert.ok(errors.length === 0, `The program does not compile:\n${errors.join("\n")}`);
    await run?.();
  };
  if (step === undefined) return await compileAndRun();

  assert.ok(
    upgradeStepsOf(changelog).includes(step),
    `The newest version in CHANGELOG.md has no upgrade step that starts with **${step}**`,
  );
  const runRepeatedly = async (): Promise<void> => {
    for (let count = 0; count < RUN_COUNT_MAX; count += 1) await compileAndRun();
  };
  await assert.rejects(runRepeatedly, "The program works. Remove it from expected-breaks.ts.");
}
