import { Command, Option } from 'commander';
import { fuzzTargetNames, runFuzzTarget } from '../../fuzzers/targets.js';
import { createIntegerOptionParser } from '../arguments.js';

type Options = { readonly target?: string; readonly count: number; readonly seed: number };

export const fuzzCommand = new Command('fuzz')
  .summary('feed malformed input to the codec and the protocols')
  .description(
    'Feeds malformed bytes and messages to the codec, and to four-voter clusters in which one voter floods the others. ' +
      'Exits with 1 if an error escapes a boundary, a runtime or the heap exceeds its bound, or the correct nodes stop making progress.',
  )
  .addOption(new Option('--target <name>', 'fuzz only this target (default: all)').choices(fuzzTargetNames))
  .option('--count <n>', 'number of inputs per target', createIntegerOptionParser(1, 100_000_000), 20_000)
  .option(
    '--seed <n>',
    'random seed; the same seed gives the same inputs',
    createIntegerOptionParser(0, 2 ** 32 - 1),
    1,
  )
  .action(fuzz);

function fuzz({ target, count, seed }: Options): void {
  for (const name of target === undefined ? fuzzTargetNames : [target]) {
    const startedMs = performance.now();
    const { inputs, accepted, refused, faults, maxRetained, heapGrownBytes, haltedNodes } = runFuzzTarget(
      name,
      seed,
      count,
    );
    const seconds = ((performance.now() - startedMs) / 1000).toFixed(1);
    const grownKb = Math.round(heapGrownBytes / 1024);
    console.log(
      `${name}: ${inputs} inputs, ${accepted} accepted, ${refused} rejected, ${haltedNodes} nodes halted, ` +
        `at most ${maxRetained} values retained per runtime component, heap grew by ${grownKb} KB in the second half, ${seconds} s`,
    );
    for (const fault of faults) console.error(`${name}: ${fault}`);
    if (faults.length > 0) process.exitCode = 1;
  }
}
