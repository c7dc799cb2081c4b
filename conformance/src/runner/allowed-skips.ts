/** The only reasons for which CI may skip a suite or a check. Any other skip is a failure there. */
const allowedSkips: readonly { readonly reason: RegExp; readonly justification: string }[] = [
  { reason: /^it runs with --all/, justification: "the long forms take too long for every change" },
  {
    reason: /^(only root can mount a small disk|no small disk can be mounted)/,
    justification: "containers rarely allow mounts, and the simulated disk covers a full disk too",
  },
  {
    reason: /^cannot set up a network namespace: .*not permitted/,
    justification:
      "containers rarely allow namespaces, and the servers' own tests connect to ::1 too",
  },
  {
    reason: /^a shallow clone lacks the released commits/,
    justification:
      "many CI services clone only one commit; released names and data are still checked",
  },
];

/** Returns whether a skip for this reason is acceptable in the current environment. */
export function maySkip(reason: string, env: NodeJS.ProcessEnv = process.env): boolean {
  return env["CI"] !== "true" || allowedSkips.some((allowed) => allowed.reason.test(reason));
}
