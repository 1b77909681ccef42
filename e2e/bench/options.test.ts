import { Command } from 'commander';
import { expect, test } from 'vitest';
import { addBenchCommands, type BenchOptions } from './options.js';

function parse(commandLine: string): BenchOptions | undefined {
  const parsed: BenchOptions[] = [];
  const ignore = (): void => undefined;
  const program = new Command().exitOverride().configureOutput({ writeOut: ignore, writeErr: ignore });
  const args = commandLine.split(' ').filter((arg) => arg !== '');
  addBenchCommands(program, async (options) => void parsed.push(options)).parse(args, { from: 'user' });
  return parsed[0];
}

test.each([
  ['targets', { what: 'targets', json: false, tabs: 60, runs: 5, size: { name: 'full' } }],
  [
    'targets --json --quick --only idle pbft',
    { json: true, only: ['idle', 'pbft'], size: { name: 'quick' } },
  ],
  ['soak', { what: 'soak', minutes: 20 }],
  ['server-cluster --rooms 2', { rooms: 2, tabs: 25, minutes: 10 }],
])('parses "%s"', (commandLine, options) => {
  expect(parse(commandLine)).toMatchObject(options);
});

test.each([
  ['', 'outputHelp'],
  ['-h', 'outputHelp'],
  ['paxos', 'unknown command'],
  ['soak targets', 'too many arguments'],
  ['targets --tabs 5', 'from 6 to 256'],
  ['targets --tabs 257', 'from 6 to 256'],
  ['targets --tabs many', 'from 6 to 256'],
  ['soak --quick', '--quick'],
])('prints help or an error for "%s"', (commandLine, message) => {
  expect(() => parse(commandLine)).toThrow(message);
});
