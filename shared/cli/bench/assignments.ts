import { Command } from 'commander';
import { readExample } from '../../testing/programs.js';
import { type JobEvent, runJob } from '../assignments/job.js';
import { builtInIds } from '../assignments/load.js';
import { formatMarkdownTable, showProgress, type TableRow } from '../output.js';

const targetSeconds = { firstResult: 2, allTests: 30 };

export const assignmentsCommand = new Command('assignments')
  .summary("time the assignments' default tests")
  .description(
    'Tests each reference solution on a new thread. The times include loading the engine and the program.',
  )
  .action(async () => {
    const rows: TableRow[] = [];
    for (const id of builtInIds) rows.push(await measure(id));
    showProgress('');
    console.log(
      formatMarkdownTable(['assignment', 'runs', 'first result / target', 'all tests / target'], rows),
    );
  });

async function measure(assignment: string): Promise<TableRow> {
  showProgress(assignment);
  const startMs = performance.now();
  const formatElapsed = (target: number): string => {
    const seconds = (performance.now() - startMs) / 1_000;
    return `${(seconds / target).toFixed(2)} (${seconds.toFixed(1)} s)`;
  };
  let firstResult = '';
  let runs = 0;
  const onEvent = (event: JobEvent): void => {
    if (event.kind === 'progress') return;
    if (event.kind === 'error' || event.failure !== null)
      throw new Error(`the reference solution fails ${assignment}`);
    firstResult ||= formatElapsed(targetSeconds.firstResult);
    runs += event.runs;
  };
  const source = readExample(`${assignment}.ts`);
  await runJob(
    { assignment, source, language: 'en', isGrading: false },
    onEvent,
    new AbortController().signal,
  );
  return [assignment, runs, firstResult, formatElapsed(targetSeconds.allTests)];
}
