import { expect, test } from 'vitest';
import { fakeTabInfo } from '../../../testing/api/tab.js';
import type { TabInfo } from '../../api/types.js';
import { emptyNarration } from '../../model/narration/narration-state.js';
import { findUnresponsiveNodes, isPollVoid } from './poll-validity.js';

const awake = fakeTabInfo('ada', { browser: 'Safari/phone' });
const fact = { isUp: true, timeoutRemaining: null, missingCommand: null };
const nodeStates = [
  { ...fact, node: 'ada' },
  { ...fact, node: 'tomas' },
  { ...fact, node: 'jun', isUp: false },
];
const tomas = (change: Partial<TabInfo>): readonly TabInfo[] => [awake, { ...awake, id: 'tomas', ...change }];

test('treats a node as unresponsive if it is a background tab on a phone or nothing arrives on its link', () => {
  const asleep = (change: Partial<TabInfo>) => findUnresponsiveNodes({ nodeStates }, tomas(change));
  expect(asleep({})).toEqual([]);
  expect(asleep({ hidden: true })).toEqual(['tomas']);
  expect(asleep({ hidden: true, browser: 'Chrome/laptop' })).toEqual([]);
  expect(asleep({ link: 'silent', browser: 'Chrome/laptop' })).toEqual(['tomas']);
  // Crashed nodes are not listed, because the screen already shows them as down.
  expect(asleep({ hidden: true, nodeState: 'crashed' })).toEqual([]);
  expect(asleep({ hidden: true, presence: 'crashed' })).toEqual([]);
  // Neither a client nor a node that was already down is listed.
  expect(asleep({ id: 'lea', hidden: true })).toEqual([]);
  expect(asleep({ id: 'jun', hidden: true })).toEqual([]);
});

test('voids a poll that every student got wrong if a node crashed or restarted during it', () => {
  const member = { incarnation: 1, role: '', hasLeaderRole: false, epoch: 1, observation: null };
  const after = (
    up: readonly string[],
    last: readonly number[],
    change: Partial<TabInfo> = {},
    topic = 'next-leader',
  ) => {
    const members = new Map(nodeStates.map(({ node }) => [node, { ...member, isUp: up.includes(node) }]));
    return isPollVoid(
      { topic, nodeStates, counts: { first: null, last } },
      0,
      { ...emptyNarration, members },
      tomas(change),
    );
  };
  expect(after(['ada', 'tomas'], [0, 9])).toBe(false);
  expect(after(['ada'], [0, 9])).toBe(true);
  expect(after(['ada', 'tomas', 'jun'], [0, 9])).toBe(true);
  expect(after(['ada', 'tomas'], [0, 9], { hidden: true })).toBe(true);
  // One student predicted the outcome.
  expect(after(['ada'], [1, 8])).toBe(false);
  // For this topic, the restart is itself the answer.
  expect(after(['ada', 'tomas', 'jun'], [0, 9], {}, 'when-committed')).toBe(false);
});
