import { expect, test } from 'vitest';
import { tab } from '../../api/testing/tab.js';
import type { TabInfo } from '../../api/types.js';
import { noStory } from '../../story/index.js';
import { asleepOf, isVoid } from './away.js';

const awake = tab('ada', { browser: 'Safari/phone' });
const fact = { isUp: true, patience: null, lacks: null };
const facts = [
  { ...fact, node: 'ada' },
  { ...fact, node: 'tomas' },
  { ...fact, node: 'jun', isUp: false },
];
const tomas = (change: Partial<TabInfo>): readonly TabInfo[] => [awake, { ...awake, id: 'tomas', ...change }];

test('treats a hidden tab on a phone or a tab with a silent link as unresponsive', () => {
  const asleep = (change: Partial<TabInfo>) => asleepOf({ facts }, tomas(change));
  expect(asleep({})).toEqual([]);
  expect(asleep({ hidden: true })).toEqual(['tomas']);
  expect(asleep({ hidden: true, browser: 'Chrome/laptop' })).toEqual([]);
  expect(asleep({ link: 'silent', browser: 'Chrome/laptop' })).toEqual(['tomas']);
  // Crashed nodes are not listed, because the screen already shows them as down.
  expect(asleep({ hidden: true, lab: 'crashed' })).toEqual([]);
  expect(asleep({ hidden: true, presence: 'crashed' })).toEqual([]);
  // Neither a client nor a node that was already down is listed.
  expect(asleep({ id: 'lea', hidden: true })).toEqual([]);
  expect(asleep({ id: 'jun', hidden: true })).toEqual([]);
});

test('voids a poll if a node has crashed or restarted since it started and no student chose the outcome', () => {
  const member = { life: 1, role: '', reign: 1, observation: null };
  const after = (
    up: readonly string[],
    last: readonly number[],
    change: Partial<TabInfo> = {},
    topic = 'who-leads',
  ) => {
    const members = new Map(facts.map(({ node }) => [node, { ...member, isUp: up.includes(node) }]));
    return isVoid({ topic, facts, counts: { first: null, last } }, 0, { ...noStory, members }, tomas(change));
  };
  expect(after(['ada', 'tomas'], [0, 9])).toBe(false);
  expect(after(['ada'], [0, 9])).toBe(true);
  expect(after(['ada', 'tomas', 'jun'], [0, 9])).toBe(true);
  expect(after(['ada', 'tomas'], [0, 9], { hidden: true })).toBe(true);
  // One student predicted the outcome.
  expect(after(['ada'], [1, 8])).toBe(false);
  // For this topic, the restart is itself the answer.
  expect(after(['ada', 'tomas', 'jun'], [0, 9], {}, 'when-decided')).toBe(false);
});
