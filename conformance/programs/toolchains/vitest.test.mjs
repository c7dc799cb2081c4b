vi.useFakeTimers();
const { default: run } = await import("./service.cjs");

test("listeners process a record", () => run());
