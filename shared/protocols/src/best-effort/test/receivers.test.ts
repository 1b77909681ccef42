import { describe, expect, test } from 'vitest';
import { extractSentMessages, ProcessHarness } from '../../../testing/index.js';
import type { Effect } from '../../core/index.js';
import { bestEffortServer } from '../best-effort.js';
import type { BestEffortMessage } from '../messages.js';
import { parseOptions } from '../options.js';
import type { BestEffortState } from '../state.js';

type Server = ProcessHarness<BestEffortState, BestEffortMessage>;
const broadcast: BestEffortMessage = {
  type: 'broadcast',
  originIncarnation: 1,
  sequence: 1,
  base: 1,
  payload: new Uint8Array(),
};
const acknowledge = (sequence: number, reaches?: readonly string[]): BestEffortMessage => ({
  type: 'acknowledge',
  originIncarnation: 1,
  sequence,
  ...(reaches === undefined ? {} : { reaches }),
});

const names = (count: number): string[] => Array.from({ length: count }, (_, i) => `n${i}`);

function started(...linked: readonly string[]): Server {
  const server: Server = new ProcessHarness(bestEffortServer, { options: parseOptions({}) });
  server.start(...linked);
  return server;
}

/** Lists the link requests and releases among the effects, as `+node` and `-node`. */
function linkRequests(effects: readonly Effect<unknown>[]): string[] {
  return effects.flatMap((effect) => {
    if (effect.type === 'connect') return [`+${effect.peer}`];
    return effect.type === 'disconnect' ? [`-${effect.peer}`] : [];
  });
}

describe('peer lists in acknowledgements', () => {
  test('a core node lists its other peers when it acknowledges a broadcast from a non-core node', () => {
    const a = started('b', 'guest', 'other', 'gone');
    a.step({ type: 'peerDown', peer: 'gone' });
    expect(extractSentMessages(a.deliver('guest', broadcast))).toEqual([
      ['guest', acknowledge(1, ['b', 'other'])],
    ]);
    expect(extractSentMessages(a.deliver('b', broadcast))).toEqual([['b', acknowledge(1)]]);
  });

  test('the list is omitted by non-core nodes and by a core node with no other peers', () => {
    expect(extractSentMessages(started('guest').deliver('guest', broadcast))).toEqual([
      ['guest', acknowledge(1)],
    ]);
    const guest: Server = new ProcessHarness(bestEffortServer, {
      options: parseOptions({}),
      voters: ['b', 'c'],
    });
    guest.start('b', 'other');
    expect(extractSentMessages(guest.deliver('other', broadcast))).toEqual([['other', acknowledge(1)]]);
  });
});

describe('a sender', () => {
  test('sends a newly discovered peer all messages from the one whose acknowledgement named that peer', () => {
    const a = started('b');
    for (const text of ['1', '2', '3']) a.propose(1, text);
    const effects = a.deliver('b', acknowledge(2, ['a', 'b', 'c', 'new']));
    expect(linkRequests(effects)).toEqual(['+new']);
    expect(
      extractSentMessages(a.step({ type: 'peerUp', peer: 'new' })).map(([, { sequence }]) => sequence),
    ).toEqual([2, 3]);
    expect(
      extractSentMessages(a.step({ type: 'peerUp', peer: 'c' })).map(([, { sequence }]) => sequence),
    ).toEqual([1, 2, 3]);
  });

  test('releases an idle link when it needs another and has reached the limit of 64', () => {
    const a = started('b');
    a.propose(1, 'x');
    const named = names(66);
    expect(linkRequests(a.deliver('b', acknowledge(1, named)))).toEqual(
      named.slice(0, 64).map((node) => `+${node}`),
    );
    a.step({ type: 'peerUp', peer: 'n5' });
    expect(linkRequests(a.deliver('n5', acknowledge(1)))).toEqual(['-n5', '+n64']);
    a.step({ type: 'peerUp', peer: 'n6' });
    expect(linkRequests(a.deliver('n6', acknowledge(1)))).toEqual(['-n6', '+n65']);
    a.step({ type: 'peerUp', peer: 'n7' });
    // No node is waiting for a slot, so the link stays open for the next broadcast.
    expect(linkRequests(a.deliver('n7', acknowledge(1)))).toEqual([]);
  });

  test.each(['connectFailed', 'peerDown'] as const)(
    'gives up on an unreachable node to free a link for another node (%s)',
    (type) => {
      const a = started('b');
      a.propose(1, 'x');
      a.deliver('b', acknowledge(1, names(65)));
      expect(linkRequests(a.step({ type, peer: 'n5' }))).toEqual(['-n5', '+n64']);
      // Unreachable nodes do not evict each other.
      expect(linkRequests(a.step({ type, peer: 'n6' }))).toEqual([]);
      // A voter that reaches the node again makes it worth another attempt.
      a.propose(2, 'y');
      expect(linkRequests(a.deliver('b', acknowledge(2, ['n5'])))).toEqual(['-n6', '+n5']);
    },
  );

  test('keeps a working link to a node despite a report of a failed connection attempt', () => {
    const a = started('b');
    a.propose(1, 'x');
    a.deliver('b', acknowledge(1, names(64)));
    a.step({ type: 'connectFailed', peer: 'n5' });
    for (const peer of ['n5', 'n6']) a.step({ type: 'peerUp', peer });
    a.step({ type: 'connectFailed', peer: 'n6' });
    a.propose(2, 'y');
    expect(linkRequests(a.deliver('b', acknowledge(2, ['new'])))).toEqual([]);
  });

  test('forgets an unreachable peer to make space for a newly discovered one', () => {
    const a = started('b');
    a.propose(1, 'x');
    a.deliver('b', acknowledge(1, names(254)));
    for (const peer of names(254)) a.step({ type: 'connectFailed', peer });
    a.propose(2, 'y');
    expect(linkRequests(a.deliver('b', acknowledge(2, ['new'])))).toContain('+new');
    expect(Object.keys(a.state.peers)).toHaveLength(256);
  });

  test('releases links a minute after the last broadcast unless they have pending messages', () => {
    const a = started('b');
    a.propose(1, 'x');
    const effects = a.deliver('b', acknowledge(1, ['m', 'n']));
    expect(effects).toContainEqual({ type: 'setTimer', timer: 'release-links', afterMs: 60_000 });
    a.step({ type: 'peerUp', peer: 'm' });
    a.deliver('m', acknowledge(1));
    const after = a.fire('release-links', 60_000);
    expect(linkRequests(after)).toEqual(['-m']);
    expect(after).toContainEqual({ type: 'setTimer', timer: 'release-links', afterMs: 60_000 });
    a.step({ type: 'peerUp', peer: 'n' });
    a.deliver('n', acknowledge(1));
    expect(a.fire('release-links', 60_000)).toEqual([{ type: 'disconnect', peer: 'n' }]);
  });

  test('requests a link again if it closes while messages are pending', () => {
    const a = started('b');
    a.step({ type: 'peerUp', peer: 'guest' });
    a.propose(1, 'x');
    expect(linkRequests(a.step({ type: 'peerDown', peer: 'guest' }))).toEqual(['+guest']);
    a.step({ type: 'peerUp', peer: 'guest' });
    a.deliver('guest', acknowledge(1));
    expect(linkRequests(a.step({ type: 'peerDown', peer: 'guest' }))).toEqual([]);
    expect(linkRequests(a.step({ type: 'peerDown', peer: 'b' }))).toEqual([]);
    expect(linkRequests(a.step({ type: 'peerDown', peer: 'stranger' }))).toEqual([]);
  });
});

test('evicts disconnected peers first when the peer table is full, starting with non-core nodes', () => {
  const a = started('b');
  const guests = Array.from({ length: 254 }, (_, i) => `n${i}`);
  for (const peer of guests) a.step({ type: 'peerUp', peer });
  a.step({ type: 'peerDown', peer: 'n9' });
  const come = (peer: string): string[] => {
    const before = Object.keys(a.state.peers);
    expect(linkRequests(a.step({ type: 'peerUp', peer }))).toEqual([]);
    return before.filter((node) => a.state.peers[node] === undefined);
  };
  expect(['n8', 'x', 'y', 'z'].map(come)).toEqual([[], ['n9'], ['c'], ['n0']]);
  expect(Object.keys(a.state.peers)).toHaveLength(256);
});
