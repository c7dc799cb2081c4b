import type { VNode } from "preact";

const paths = {
  overview: "M3 12h4l3-7 4 14 3-7h4",
  topics: "M4 6h11m4 0h1M4 12h16M4 18h7m4 0h1",
  groups: "M9 11a3 3 0 1 0 0-6 3 3 0 0 0 0 6m-6 8c0-6 12-6 12 0m1-14c3 1 3 5 0 6m2 4q3 1 3 4",
  schemas: "M9 4Q6 4 6 8t-3 4q3 0 3 4t3 4m6-16q3 0 3 4t3 4q-3 0-3 4t-3 4",
  brokers: "M4 4h16v6H4zm0 10h16v6H4zm4-7h.1M8 17h.1",
  close: "M6 6l12 12M18 6 6 18",
  expand: "m6 9 6 6 6-6",
  check: "m5 13 4 4L19 7",
  copy: "M9 9h11v11H9zM5 15H4V4h11v1",
};

export function Icon({ name }: { name: keyof typeof paths }): VNode {
  return (
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
      <path d={paths[name]} />
    </svg>
  );
}
