import { Command } from 'commander';
import { describe, expect, test } from 'vitest';
import { faultKinds } from '../../src/index.js';
import { addSimOptions, formatReproCommand, readSimOptions, type SimOptions } from './options.js';

function parseSimArguments(argv: readonly string[]): SimOptions {
  const command = new Command().exitOverride().configureOutput({ writeErr: () => undefined });
  return readSimOptions(addSimOptions(command).parse(argv, { from: 'user' }));
}

function words(command: string): string[] {
  return command.replace('npm run sim -- ', '').split(' ');
}

describe("the simulator's command line", () => {
  test('defaults to 200 seeds of five Raft nodes with all fault kinds', () => {
    const options = parseSimArguments([]);
    expect(options).toMatchObject({ protocol: 'raft', nodes: 5, steps: 4_000, actions: null, shrink: true });
    expect(options.seeds).toHaveLength(200);
    expect(options.seeds[0]).toBe(1);
    expect(options.faults).toEqual(new Set(faultKinds));
  });

  test('uses a single thread for a small number of seeds, unless --workers is given', () => {
    expect(parseSimArguments(['--seeds', '50']).workers).toBe(1);
    expect(parseSimArguments(['--seeds', '5', '--workers', '3']).workers).toBe(3);
  });

  test('accepts a subset of fault kinds, all of them or none', () => {
    expect(parseSimArguments(['--faults', 'pauses,loss']).faults).toEqual(new Set(['pauses', 'loss']));
    expect(parseSimArguments(['--faults', 'none']).faults).toEqual(new Set());
    expect(parseSimArguments(['--faults', 'swarm']).faults).toEqual(new Set(faultKinds));
  });

  test.each([
    [[]],
    [['--nodes', '3', '--steps', '900', '--until', '3000', '--faults', 'none']],
    [['--faults', 'crashes,torn', '--seed', '7', '--actions', 'crashes-1,crashes-12']],
    [['--seed', '7', '--actions', 'none']],
    [['--seed', '7', '--byzantine', 'beyond']],
  ])(
    'prints a command line that reproduces one seed of a simulation started with the arguments %j',
    (argv) => {
      const options = parseSimArguments(argv);
      const again = parseSimArguments(words(formatReproCommand(options, 7)));
      expect(again).toEqual({ ...options, seeds: [7], workers: 1 });
    },
  );

  test.each<[string[], string | RegExp]>([
    [['--nodes', '0'], 'Expected an integer from 1 to 16.'],
    [['--seeds', ''], 'Expected an integer from 1 to 10000000.'],
    [['--faults', 'crashes,rain'], /Unknown fault rain. Expected swarm, none, or a subset of loss, delay/],
    [['--protocol', 'chance'], 'Allowed choices are'],
    [['--seed', '7', '--from', '3'], "cannot be used with option '--from <seed>'"],
    [['--transcript'], '--transcript applies to a single run and requires --seed.'],
    [['--actions', 'crashes-1'], '--actions applies to a single run and requires --seed.'],
    [
      ['--seed', '7', '--actions', 'crashes'],
      '"crashes" is not an action. Expected a fault kind and a number',
    ],
    [['--from', '4294967295', '--seeds', '2'], 'the largest seed is 4294967295'],
  ])('rejects %j with an explanation', (argv, message) => {
    expect(() => parseSimArguments(argv)).toThrow(message);
  });
});
