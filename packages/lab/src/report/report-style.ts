/** The report's style sheet, with light and dark themes. */
export const reportStyle = `
:root { color-scheme: light dark; --page: #fff; --ink: #1c2128; --faint: #59636e; --line: #d8dee4;
  --panel: #f3f5f7; --same: #8ea3bb; --better: #0f7b5f; --worse: #c2410c; }
@media (prefers-color-scheme: dark) {
  :root { --page: #14181d; --ink: #e6eaee; --faint: #9ba6b2; --line: #333c46;
    --panel: #1f252c; --same: #5b7390; --better: #3fbf9a; --worse: #f59563; }
}
body { margin: 0 auto; padding: 2rem 1rem; max-width: 62rem; background: var(--page);
  color: var(--ink); font: 15px/1.5 system-ui, sans-serif; }
h1 { font-size: 1.6rem; margin: 0 0 1rem; }
h2 { font-size: 1.2rem; margin: 2.5rem 0 .5rem; }
h2::first-letter, dt::first-letter { text-transform: uppercase; }
p, li, dd { max-width: 50rem; overflow-wrap: anywhere; }
pre, .notice { background: var(--panel); padding: .7rem 1rem; border-radius: 6px; overflow: auto; }
.scroll { overflow-x: auto; }
table { border-collapse: collapse; width: 100%; font-variant-numeric: tabular-nums; }
th, td { padding: .35rem .6rem; border-bottom: 1px solid var(--line); text-align: right;
  vertical-align: top; }
td { white-space: nowrap; }
tbody th { text-align: left; font-weight: 400; padding-left: 0; min-width: 11rem; }
small, dt, .faint { color: var(--faint); }
small { display: block; }
dl { display: grid; grid-template-columns: max-content 1fr; gap: .3rem 1.2rem; }
dd { margin: 0; }
.charts { display: grid; grid-template-columns: repeat(auto-fit, minmax(17rem, 1fr));
  gap: 1rem 2rem; margin: 1rem 0; }
figure { margin: 0; }
figcaption, tspan, .changed { font-weight: 600; }
figcaption, svg { font-size: 13px; }
svg { overflow: visible; fill: var(--ink); }
.track { fill: var(--panel); }
.same { fill: var(--same); }
.better { fill: var(--better); color: var(--better); }
.worse { fill: var(--worse); color: var(--worse); }
.axis { stroke: var(--line); }
.baseline { stroke: var(--faint); stroke-dasharray: 4 4; }
.curve { stroke: var(--same); stroke-width: 2; }
`;
