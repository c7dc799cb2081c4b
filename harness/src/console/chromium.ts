import { chromium, type Browser } from "playwright-core";
import { output } from "../processes.ts";

/** Launches the installed Chromium in headless mode. */
export async function launchChromium(): Promise<Browser> {
  const executablePath = (await output("sh", ["-c", "command -v chromium"])).trim();
  return chromium.launch({ executablePath, args: ["--disable-gpu"] });
}
