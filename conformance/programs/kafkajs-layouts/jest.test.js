test("the drop-in loads", () => {
  require("./imports.cjs");
});

test("the drop-in can be mocked automatically", () => {
  const { Kafka } = jest.createMockFromModule("kafkajs");
  expect(jest.isMockFunction(new Kafka().producer)).toBe(true);
});
