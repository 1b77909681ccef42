import { availableParallelism } from 'node:os';
import { seedRandom, shuffled } from '@quorate/protocols/core';
import { createIntegerOptionParser } from '@quorate/simulator/cli/arguments.js';
import { formatMarkdownTable, saveResults, showProgress } from '@quorate/simulator/cli/output.js';
import { Command, Option } from 'commander';
import { loadCorpus } from '../../corpus/corpus.js';
import {
  assignmentsArgument,
  listCorrect,
  listGenerated,
  listHandwritten,
  type Program,
  programKinds,
} from '../corpus/programs.js';
import {
  classify,
  runTrials,
  summarise,
  summaryColumns,
  type Trial,
  type TrialReport,
} from '../corpus/trial.js';

type Options = {
  readonly only?: Program['kind'];
  readonly match?: string;
  readonly generated: number;
  readonly longer: number;
  readonly seed?: string;
  readonly workers: number;
  readonly verbose: boolean;
  readonly save: boolean;
};

export const corpusCommand = new Command('corpus')
  .summary("measure the assignments' tests on correct and wrong solutions")
  .description(
    'Exits with 1 if a correct solution does not pass, or a wrong one does not fail. See shared/grader/corpus/README.md.',
  )
  .addArgument(assignmentsArgument)
  .addOption(new Option('--only <kind>', 'test only this kind of solution').choices(programKinds))
  .option('--match <text>', 'test only the solutions whose name contains this text')
  .option(
    '--generated <n>',
    'how many mutations to sample per assignment',
    createIntegerOptionParser(0, 100_000),
    30,
  )
  .option(
    '--longer <n>',
    'search n times as long if a mutation survives',
    createIntegerOptionParser(0, 1_000),
    5,
  )
  .option('--seed <phrase>', 'derive private seeds and the sample from this phrase')
  .option('--workers <n>', 'the number of threads', createIntegerOptionParser(1, 256), availableParallelism())
  .option('--verbose', 'also list the solutions that get the right verdict', false)
  .option('--save', 'save the results in docs/results.json', false)
  .action(measureTests);

async function measureTests(ids: readonly string[], options: Options): Promise<void> {
  const rows: string[][] = [];
  for (const id of ids) {
    const trials = await listTrials(id, options);
    const reports: TrialReport[] = [];
    for await (const report of runTrials(trials, options.workers)) {
      showProgress('');
      printReport(report, options.verbose);
      showProgress(`${id}: ${reports.push(report)} of ${trials.length}`);
    }
    showProgress('');
    const cells = summarise(reports);
    console.log(`note: ${id}. ${summaryColumns.map((column, i) => `${column}: ${cells[i]}.`).join(' ')}`);
    rows.push([id, ...cells]);
  }
  const header = ['Assignment', ...summaryColumns];
  console.log(`\n${formatMarkdownTable(header, rows)}`);
  if (options.save) saveResults({ corpus: [header, ...rows] });
}

async function listTrials(
  id: string,
  { only, match = '', generated, longer, seed }: Options,
): Promise<Trial[]> {
  const corpus = await loadCorpus(id);
  const correct = listCorrect(id, corpus);
  // The order is random, so that sweeps that run out of time test different solutions.
  const select = (programs: readonly Program[]) =>
    shuffled(
      seedRandom(0, seed),
      programs.filter(({ kind, name }) => kind === (only ?? kind) && name.includes(match)),
    );
  const mutated = select(await listGenerated(correct)).slice(0, generated);
  return [
    ...select([...correct, ...listHandwritten(id, corpus)]).map((program) => ({ program, seed })),
    ...mutated.map((program) => ({ program, seed, longer })),
  ];
}

/** A sweep displays the lines that begin with `note:`, and counts those that begin with `repeat:` as failures. */
function printReport(report: TrialReport, isVerbose: boolean): void {
  const { program, detail, seed, longer } = report;
  const result = classify(report);
  const isMisjudged = result === 'rejected' || result === 'missed';
  if (isVerbose || isMisjudged || result === 'survived')
    console.log(`note: ${program.assignment}: ${result}: ${program.name}${detail && `\n    ${detail}`}`);
  if (!isMisjudged) return;
  process.exitCode = 1;
  // A shell would interpret the backticks around the code in a name.
  const [match] = program.name.split('`');
  const flags = Object.entries({ only: program.kind, match, seed, longer }).flatMap(([name, value]) =>
    value === undefined ? [] : `--${name} ${JSON.stringify(value)}`,
  );
  console.log(`repeat: npm run cli -- corpus ${program.assignment} ${flags.join(' ')}`);
}
