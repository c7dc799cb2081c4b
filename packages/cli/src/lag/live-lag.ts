import { styleText } from "node:util";
import type { Monitor } from "@naru/monitor";
import { LinkedAbortController } from "@naru/runtime";
import { ESCAPE, LagScreen, type ScreenLine } from "./lag-screen.ts";

const CSI = `${ESCAPE}[`;
/** Switches to the alternate screen, hides the cursor and disables wrapping. LEAVE reverts this. */
const ENTER_ALT_SCREEN = `${CSI}?1049h${CSI}?25l${CSI}?7l`;
const LEAVE_ALT_SCREEN = `${CSI}?7h${CSI}?25h${CSI}?1049l`;
const KEY = new RegExp(`${ESCAPE}\\[[\\d;]*[A-Z~]|.`, "gsu");
const REDRAW_MS = 1_000;

const styles: Readonly<
  Partial<Record<NonNullable<ScreenLine["style"]>, Parameters<typeof styleText>[0]>>
> = {
  losing: "red",
  down: "red",
  stalled: "red",
  behind: "yellow",
  catchingUp: "cyan",
  abandoned: "dim",
  title: "bold",
};

/** Runs the interactive lag view on the terminal until q is pressed or `stop` aborts. */
export async function liveLag(
  monitor: Monitor,
  groupId: string | undefined,
  stop: AbortSignal,
): Promise<void> {
  const { stdin, stdout } = process;
  const screen = new LagScreen(groupId);
  const quit = new LinkedAbortController(stop);
  const quitSignal = quit.signal;

  const draw = (): void => {
    const lines = screen.lines({
      view: monitor.view(),
      status: monitor.status,
      nowMs: monitor.clock.nowMs(),
      rows: stdout.rows || 24,
    });
    stdout.write(`${CSI}H${lines.map((line) => `${applyStyle(line)}${CSI}K`).join("\r\n")}${CSI}J`);
  };
  const onKeys = (keys: string): void => {
    for (const [key] of keys.matchAll(KEY)) {
      if (!screen.handleKey(key)) quit.abort();
      draw();
    }
  };

  stdin.setRawMode(true).setEncoding("utf8").on("data", onKeys);
  stdout.on("resize", draw).write(ENTER_ALT_SCREEN);
  try {
    while (!quitSignal.aborted) {
      draw();
      await monitor.clock.after(REDRAW_MS, quitSignal).catch(() => {});
    }
  } finally {
    stdout.off("resize", draw).write(LEAVE_ALT_SCREEN);
    stdin.off("data", onKeys).setRawMode(false).pause();
  }
}

function applyStyle({ text, style }: ScreenLine): string {
  // Use raw escape codes so that the selection stays visible with NO_COLOR, unlike `styleText`.
  if (style === "chosen") return `${CSI}7m${text}${CSI}27m`;
  const format = style && styles[style];
  return format === undefined ? text : styleText(format, text);
}
