import { render } from "preact";
import { App } from "./app.tsx";
import { language } from "./language/language.ts";

document.documentElement.lang = language;
render(<App />, document.querySelector("#page")!);

addEventListener("keydown", (event) => {
  const search = document.querySelector<HTMLElement>("main input[type=search]");
  if (
    event.key !== "/" ||
    search === null ||
    (event.target as Element).closest("input, textarea, select, dialog") !== null
  )
    return;
  event.preventDefault();
  search.focus();
});
