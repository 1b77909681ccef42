import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseRecording, serialiseRecording } from './json-lines.js';

/** Lines that Quorate 2.0 wrote: a header with the screens' options for each protocol, and two events. */
const lines = readFileSync(new URL('../../../testing/recording-2.0.jsonl', import.meta.url), 'utf8').split(
  '\n',
);

const findLine = (part: string) =>
  lines.find((line) => line.includes(part)) ?? expect.fail(`no line has ${part}`);
const findHeader = (protocol: string) => findLine(`"protocol":"${protocol}"`);
const open = (...file: string[]) => parseRecording(file.join('\n')).recorded;

test.each(['paxos', 'multi-paxos', 'raft', 'zab', 'pbft', 'best-effort', 'reliable', 'gossip'])(
  'opens a %s recording from Quorate 2.0, and again after it is saved in the current format',
  (protocol) => {
    const recorded = open(findHeader(protocol));
    expect(recorded.protocol).toBe(protocol);
    expect(open(...serialiseRecording(recorded))).toEqual(recorded);
  },
);

test.each([
  ['"leaderNoOp":false,"noOpIfUncommitted":true', 'if-uncommitted'],
  ['"leaderNoOp":false,"noOpIfUncommitted":false', 'on-demand'],
  ['"leaderNoOp":true,"noOpIfUncommitted":true', 'always'],
])('converts %s to %s, and keeps the options that still exist', (flags, leaderNoOp) => {
  const header = findHeader('raft')
    .replace('"leaderNoOp":false,"noOpIfUncommitted":true', flags)
    .replace('"preVote":false', '"preVote":true');
  expect(open(header).options).toMatchObject({ leaderNoOp, preVote: true });
});

test('rejects a removed option in a file of the current format', () => {
  expect(() => open(findHeader('zab').replace('"format":3', '"format":4'))).toThrow('bad-line');
});

test('omits the label of an entry that opened a session', () => {
  expect(open(findHeader('raft'), findLine('"session"]')).events).toMatchObject([{ internal: [] }]);
});

test('shows a tentatively executed batch as prepared', () => {
  expect(open(findHeader('pbft'), findLine('"phase":"tentative"')).events).toMatchObject([
    { observation: { slots: { shown: [{ phase: 'prepared' }] } } },
  ]);
});
