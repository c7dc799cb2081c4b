/** Measures, side by side with the peers in one run. */
import { parseArgs } from "node:util";
import { removeAllFolders } from "../../conformance/src/runner/folders.ts";
import { endAllProcesses } from "../../conformance/src/runner/processes.ts";
import { Report } from "./measure/report.ts";
import { questions } from "./questions/all.ts";
import { partNames, speedTable } from "./table/speed-table.ts";

const USAGE = `Usage: npm run bench -- [--quick] [--only PARTS] [options]    the table
       npm run bench -- QUESTION... [options]                 a closer look at one subject

  --quick          fewer rounds and sizes: ten minutes at most
  --only PARTS     a comma list of: ${partNames.join(", ")}
  --without-kafka  leaves Apache Kafka out of the table
  --rounds N       default: 5 for the table, 3 for a question
  --save           also writes the result into bench/results, dated

Questions:
${questions.map(({ name, about }) => `  ${name.padEnd(16)} ${about}`).join("\n")}`;

function commandLine() {
  const { values, positionals: names } = parseArgs({
    allowPositionals: true,
    options: {
      help: { type: "boolean", short: "h", default: false },
      quick: { type: "boolean", default: false },
      only: { type: "string" },
      "without-kafka": { type: "boolean", default: false },
      rounds: { type: "string" },
      save: { type: "boolean", default: false },
    },
  });
  const parts = values.only?.split(",") ?? partNames;
  const unknown =
    names.find((name) => !questions.some((each) => each.name === name)) ??
    parts.find((part) => !partNames.includes(part));
  if (unknown !== undefined) throw new Error(`there is no question or part '${unknown}'.`);
  if (names.length > 0 && (values.quick || values["without-kafka"] || parts !== partNames))
    throw new Error("--quick, --only and --without-kafka are for the table: name no question.");
  if (!/^[1-9]\d*$/.test(values.rounds ?? "1"))
    throw new Error(`--rounds is '${values.rounds}', expected a number from 1 on.`);
  const rounds = values.rounds === undefined ? undefined : Number(values.rounds);
  return { ...values, names, parts, rounds };
}

async function measure(line: ReturnType<typeof commandLine>): Promise<void> {
  const { names, parts, rounds, quick: isQuick } = line;
  const table = {
    name: ["table", ...(isQuick ? ["quick"] : []), ...(line.only ? parts : [])].join("-"),
    about: "how fast and how small are broker and client, beside their aims",
    ask: (report: Report) =>
      speedTable(report, { isQuick, rounds, parts, hasKafka: !line["without-kafka"] }),
  };
  const chosen = questions.filter(({ name }) => names.includes(name));
  for (const question of chosen.length > 0 ? chosen : [table]) {
    const report = new Report(question.name, question.about);
    await question.ask(report, { rounds: rounds ?? 3 });
    if (line.save) console.log(`written to ${report.save()}`);
  }
}

function readOrExit(): ReturnType<typeof commandLine> {
  try {
    return commandLine();
  } catch (error) {
    console.error(`bench: ${(error as Error).message}\n\n${USAGE}`);
    return process.exit(2);
  }
}

process.on("exit", () => {
  endAllProcesses();
  removeAllFolders();
});
for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => process.exit(1));
const line = readOrExit();
if (line.help) console.log(USAGE);
else await measure(line);
process.exit(0);
