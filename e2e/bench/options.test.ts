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
  ['raft', { what: 'raft', json: false, tabs: 5, size: { name: 'full' } }],
  ['raft --json --quick --tabs 3', { json: true, tabs: 3, size: { name: 'quick' } }],
  ['telemetry', { what: 'telemetry', tabs: 5, spectators: 20 }],
  ['telemetry --spectators 8', { spectators: 8 }],
  ['protocols --quick', { tabs: [4, 7], secure: false, size: { name: 'quick' } }],
  ['protocols --tabs 5', { what: 'protocols', tabs: [5] }],
  ['protocols --secure', { secure: true }],
  ['cost', { what: 'cost', tabs: 5 }],
  ['rendering --quick', { what: 'rendering', size: { name: 'quick' } }],
  ['peers', { what: 'peers', tabs: 5, size: { name: 'full' } }],
  ['peers --tabs 3 --quick', { tabs: 3, size: { name: 'quick' } }],
  ['playground --samples 1', { what: 'playground', minutes: 10, samples: 1 }],
  ['server-cluster --rooms 2', { rooms: 2, tabs: 25, minutes: 10 }],
])('parses "%s"', (commandLine, options) => {
  expect(parse(commandLine)).toMatchObject(options);
});

test.each([
  ['', 'outputHelp'],
  ['-h', 'outputHelp'],
  ['paxos', 'unknown command'],
  ['raft protocols', 'too many arguments'],
  ['peers --tabs 10', 'from 3 to 9'],
  ['raft --tabs 2', 'from 3 to 9'],
  ['raft --tabs many', 'from 3 to 9'],
  ['protocols --tabs 3', 'from 4 to 9'],
  ['telemetry --spectators 41', 'from 1 to 40'],
  ['raft --fast', '--fast'],
])('prints help or an error for "%s"', (commandLine, message) => {
  expect(() => parse(commandLine)).toThrow(message);
});
