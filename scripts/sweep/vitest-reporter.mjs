import process from 'node:process';
import { createSweepEnvironment, escapeTestName, formatTestCommand } from './commands.mjs';

/** Prints the command that repeats a test as soon as it fails, because the sweep may end before the file does. */
export default class RepeatReporter {
  /** @param {import('vitest/node').TestCase} test */
  onTestCaseResult(test) {
    if (test.result().state !== 'failed') return;
    const env = createSweepEnvironment(process.env['QUORATE_SWEEP_SEED'] ?? '');
    // `fullName` separates the names of suites with " > ", but `-t` matches them with a space in between.
    const pattern = test.fullName.split(' > ').map(escapeTestName).join('.*');
    const args = ['vitest', 'run', test.module.relativeModuleId, '-t', pattern];
    process.stdout.write(`\nrepeat: ${formatTestCommand(env, args)}\n`);
  }
}
