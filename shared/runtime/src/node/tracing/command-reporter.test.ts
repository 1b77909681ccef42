import { encodeEnvelope, noOperation } from '@quorate/protocols/commands';
import { encodePut, harnessSession } from '@quorate/simulator/testing/runtime';
import { describe, expect, it, test } from 'vitest';
import { maxLogEntriesPerEvent, maxProposedCommandsPerEvent } from '../../trace/index.js';
import { CommandReporter, ProposalReporter } from './command-reporter.js';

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

const put = (value: string, client = 'n2'): Uint8Array => encodePut('/lunch', value, 1, client);

describe('CommandReporter', () => {
  it('traces a log entry only once, unless an entry of another epoch replaces it', () => {
    const reporter = new CommandReporter();
    const tea = { index: 4, epoch: 2, command: put('tea') };
    reporter.add([tea]);
    expect(reporter.takeEvent()).toEqual({
      type: 'entryText',
      entries: [[4, 2, 'n2', 'put /lunch tea', `${harnessSession}/1`]],
    });
    reporter.add([tea]);
    expect(reporter.takeEvent()).toBeNull();
    reporter.add([{ ...tea, epoch: 3 }]);
    expect(reporter.takeEvent()?.entries).toHaveLength(1);
  });

  it('labels no-op and configuration entries with their kind in the trace', () => {
    const reporter = new CommandReporter();
    const session = { client: 'n2', session: 1, sequence: 1, firstUnanswered: 1 };
    const commands = [
      'no-op',
      encodeEnvelope({ ...session, operation: noOperation }),
      'configuration',
    ] as const;
    reporter.add(commands.map((command, i) => ({ index: i + 1, epoch: 2, command })));
    expect(reporter.takeEvent()?.internal).toEqual([
      [1, 2, 'no-op'],
      [2, 2, 'no-op'],
      [3, 2, 'configuration'],
    ]);
  });

  it('traces only the newest log entries when many arrive at once', () => {
    const reporter = new CommandReporter();
    const many = Array.from({ length: 3 * maxLogEntriesPerEvent }, (_, i) => i + 1);
    reporter.add(many.map((index) => ({ index, epoch: 1, command: put(`${index}`) })));
    expect(reporter.takeEvent()?.entries.map(([index]) => index)).toEqual(many.slice(-maxLogEntriesPerEvent));
  });

  it('traces only the newest entry of a large batch, but every entry of the next small batch', () => {
    const reporter = new CommandReporter();
    const trace = (first: number, last: number) => {
      for (let index = first; index <= last; index++)
        reporter.add([{ index, epoch: 1, command: put('tea') }]);
      return reporter.takeEvent()?.entries.map(([index]) => index);
    };
    expect(trace(1, 500)).toEqual([500]);
    expect(trace(501, 503)).toEqual([501, 502, 503]);
  });
});
