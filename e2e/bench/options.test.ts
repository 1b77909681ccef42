import { expect, test } from 'vitest';
import { parseOptions, UsageError } from './options.js';

test('the `raft` benchmark defaults to five tabs, plain text output and full sample counts', () => {
  expect(parseOptions(['raft'])).toMatchObject({ json: false, tabs: 5, size: { name: 'full' } });
});

test('flags select JSON output, fewer samples and the number of tabs', () => {
  expect(parseOptions(['raft', '--json', '--quick', '--tabs', '3'])).toMatchObject({
    json: true,
    tabs: 3,
    size: { name: 'quick' },
  });
});

test('the `telemetry` benchmark defaults to five tabs and twenty spectators', () => {
  expect(parseOptions(['telemetry'])).toMatchObject({ what: 'telemetry', tabs: 5, spectators: 20 });
  expect(parseOptions(['telemetry', '--spectators', '8'])).toMatchObject({ spectators: 8 });
});

test('the `protocols` benchmark defaults to clusters of four and seven tabs, unless --tabs is given', () => {
  expect(parseOptions(['protocols', '--quick'])).toMatchObject({ clusters: [4, 7], size: { name: 'quick' } });
  expect(parseOptions(['protocols', '--tabs', '5'])).toMatchObject({ what: 'protocols', clusters: [5] });
  expect(parseOptions(['protocols', '--secure'])).toMatchObject({ isSecureOnly: true });
});

test('the `cost` benchmark defaults to five tabs', () => {
  expect(parseOptions(['cost'])).toMatchObject({ what: 'cost', tabs: 5 });
});

test('the `rendering` benchmark accepts the --quick flag', () => {
  expect(parseOptions(['rendering', '--quick'])).toMatchObject({
    what: 'rendering',
    size: { name: 'quick' },
  });
});

test('the comparison with etcd and ZooKeeper (--peers) defaults to five nodes per system', () => {
  expect(parseOptions(['--peers'])).toMatchObject({ what: 'peers', tabs: 5, size: { name: 'full' } });
  expect(parseOptions(['--peers', '--tabs', '3', '--quick'])).toMatchObject({
    tabs: 3,
    size: { name: 'quick' },
  });
});

test('parseOptions returns null when -h requests help', () => {
  expect(parseOptions(['-h'])).toBeNull();
});

test.each([
  [['paxos'], 'Specify a benchmark'],
  [['raft', 'protocols'], 'Specify a benchmark'],
  [[], 'Specify a benchmark'],
  [['raft', '--peers'], 'Specify a benchmark'],
  [['--peers', '--tabs', '10'], 'expected 3 to 9'],
  [['raft', '--tabs', '2'], 'expected 3 to 9'],
  [['raft', '--tabs', 'many'], 'expected 3 to 9'],
  [['protocols', '--tabs', '3'], 'expected 4 to 9'],
  [['telemetry', '--spectators', '41'], 'expected 1 to 40'],
  [['raft', '--fast'], '--fast'],
])('rejects %j with a usage error', (args, message) => {
  expect(() => parseOptions(args)).toThrow(UsageError);
  expect(() => parseOptions(args)).toThrow(message);
});
