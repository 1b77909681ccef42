import {
  encodeSnapshotChunk,
  encodeTestMessageFrame,
  RuntimeHarness,
  toyProtocol,
} from '@quorate/simulator/testing/runtime';
import { describe, expect, test } from 'vitest';
import type { Membership } from '../run-spec.js';

const say = { type: 'say', text: 'hello' };

/** Three nodes, of which n1 and n2 are the initial voters. Only servers may send messages. */
function start(canChange: boolean, membership: { current: Membership | null }): RuntimeHarness {
  const voters = { ...toyProtocol.voters, canChange };
  const protocol = { ...toyProtocol, voters, senderOf: () => 'server' as const };
  const harness = new RuntimeHarness({ nodes: 3, runtime: { membershipOf: () => membership.current } });
  return harness.start({ protocol, voters: ['n1', 'n2'] });
}

function acceptedSenders(harness: RuntimeHarness): readonly string[] {
  harness.run(100);
  return harness.n1.steps.flatMap(({ event }) => (event.type === 'deliver' ? [event.from] : []));
}

const all: Membership = { servers: ['n1', 'n2', 'n3'], participants: null, removed: [] };

describe('a message that only servers may send', () => {
  test.each([
    ['the initial voters, if there is no membership', true, null, ['n2']],
    ['added servers, too', true, all, ['n2', 'n3']],
    ['no added server, if the voters cannot change', false, all, ['n2']],
    ['no retired server', true, { ...all, retired: ['n2'] }, ['n3']],
    ['no removed tab', true, { ...all, removed: ['n2'] }, ['n3']],
    [
      'no voter that has left its group',
      true,
      { ...all, servers: ['n1', 'n3'], participants: ['n1', 'n3'] },
      ['n3'],
    ],
  ])('is accepted from %s', (_, canChange, current, accepted) => {
    const harness = start(canChange, { current });
    for (const from of ['n2', 'n3', 'n4']) harness.n1.receive(from, encodeTestMessageFrame(say));
    expect(acceptedSenders(harness)).toEqual(accepted);
  });

  test('is dropped if its sender is removed from the room while the message waits for delivery', () => {
    const membership = { current: all };
    const harness = start(true, membership);
    harness.n1.runtime.setSpeed(1, true);
    for (const from of ['n2', 'n3']) harness.n1.receive(from, encodeTestMessageFrame(say));
    membership.current = { ...all, removed: ['n2'] };
    harness.n1.runtime.setSpeed(1, false);
    expect(acceptedSenders(harness)).toEqual(['n3']);
    expect(harness.n1.traced('lost')).toMatchObject([{ from: 'n2', reason: 'unauthorised' }]);
  });
});

test('snapshots from clients cannot crowd out a snapshot from a newly added server', () => {
  const harness = start(true, { current: all });

  for (const from of ['c1', 'c2', 'c3', 'c4'])
    harness.n1.receive(from, encodeSnapshotChunk({ total: 1_000_000 }));
  harness.run(10);
  harness.n1.receive('n3', encodeSnapshotChunk());
  expect(acceptedSenders(harness)).toEqual(['n3']);
});

describe('a message that the protocol restricts', () => {
  function deliver(protocol: typeof toyProtocol): RuntimeHarness {
    const runtime = { isAdministrator: (node: string) => node === 'n3' };
    const harness = new RuntimeHarness({ nodes: 3, runtime }).start({ protocol });
    for (const from of ['n2', 'n3']) harness.n1.receive(from, encodeTestMessageFrame({ ...say, text: from }));
    return harness;
  }

  test('is dropped, and traced as unauthorised, if no peer may send it', () => {
    const harness = deliver({ ...toyProtocol, senderOf: () => 'nobody' });
    expect(acceptedSenders(harness)).toEqual([]);
    expect(harness.n1.traced('lost')).toMatchObject([{ reason: 'unauthorised' }, { reason: 'unauthorised' }]);
  });

  test('is accepted only from an administrator if it requests a change of voters', () => {
    const changeRequestedBy = (message: object) => ('text' in message ? String(message.text) : null);
    const harness = deliver({ ...toyProtocol, voters: { ...toyProtocol.voters, changeRequestedBy } });
    expect(acceptedSenders(harness)).toEqual(['n3']);
  });
});
