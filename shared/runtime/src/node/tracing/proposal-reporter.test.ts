import { encodePut, harnessSession } from '@quorate/simulator/testing/runtime';
import { expect, test } from 'vitest';
import { maxProposedCommandsPerEvent } from '../../trace/index.js';
import { ProposalReporter } from './proposal-reporter.js';

const putCommand = (value: string, client = 'n2'): Uint8Array => encodePut('/lunch', value, 1, client);
const proposal = (sequence: number, ...commands: readonly Uint8Array[]) => ({
  sequence,
  epoch: 0,
  digest: 'abcd',
  commands,
});

test('reports each accepted proposal once and in order, including empty ones', () => {
  const reporter = new ProposalReporter();
  reporter.add([proposal(1, putCommand('tea'), putCommand('pizza', 'n3')), proposal(2)]);
  const [first, second] = reporter.takeEvents();
  expect(first?.entries).toEqual([
    ['n2', 'put /lunch tea', `${harnessSession}/1`],
    ['n3', 'put /lunch pizza', `${harnessSession}/1`],
  ]);
  expect(second).toMatchObject({ sequence: 2, entries: [] });
  expect(reporter.takeEvents()).toEqual([]);
});

test('limits how many proposals and commands are written to the trace', () => {
  const reporter = new ProposalReporter();
  reporter.add([proposal(1, Uint8Array.of(0xc1))]);
  expect(reporter.takeEvents()).toEqual([]);
  reporter.add(
    Array.from({ length: 40 }, (_, i) => proposal(i, ...Array.from({ length: 9 }, () => putCommand('tea')))),
  );
  const events = reporter.takeEvents();
  expect(events.at(-1)?.sequence).toBe(39);
  expect(events.length).toBeLessThan(40);
  for (const { entries } of events) expect(entries).toHaveLength(maxProposedCommandsPerEvent);
});
