import type { Observation } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { headlineOf, newsMs } from './headline.js';
import { noStory } from './no-story.js';
import { hearEnd, type Member, type Story } from './story.js';

const voters = ['n1', 'n2', 'n3'];
const quorum = { voters, needed: 2 };
const lateMs = 60_000;

function storyOf(members: { readonly [node: string]: readonly [role: string, reign: number] }): Story {
  const all = Object.entries(members).map(([node, [role, reign]]): [string, Member] => [
    node,
    { life: 1, isUp: true, role, reign, observation: null },
  ]);
  return { ...noStory, members: new Map(all) };
}

test('reports an election instead of the old leader once there is a candidate in a newer term', () => {
  const story = storyOf({ n1: ['leader', 5], n2: ['candidate', 7], n3: ['follower', 7] });
  expect(headlineOf(story, quorum, lateMs)).toEqual({ kind: 'asks', nodes: ['n2'], reign: 7 });
});

test('does not report the crash of a node that is no longer a voter', () => {
  const story = storyOf({ n1: ['leader', 5], n2: ['follower', 5], n3: ['follower', 5], n4: ['follower', 5] });
  const gone = hearEnd(story, 'n4', { atMs: 0, seenMs: 0 });
  expect(headlineOf(gone, { voters: [...voters, 'n4'], needed: 3 }, lateMs)?.kind).toBe('crashed');
  expect(headlineOf(gone, quorum, lateMs)?.kind).toBe('leads');
});

test('keeps an overwritten entry in the headline for the hold time even if its retry commits at once', () => {
  const observation = { firstIndex: 1, lastIndex: 0, commitIndex: 0 } as Observation;
  const story = storyOf({ n1: ['leader', 5], n2: ['follower', 5], n3: ['follower', 5] });
  const n3 = { life: 1, isUp: true, role: 'follower', reign: 5, observation };
  const word = { author: 'n3', text: 'pizza', request: '1/1', index: 3, reign: 4, seenMs: 0 };
  const told: Story = {
    ...story,
    members: new Map(story.members).set('n3', n3),
    moments: [
      { kind: 'struck', atMs: 0, seenMs: lateMs, node: 'n3', word },
      { kind: 'decided', atMs: 1, seenMs: lateMs + 100, count: 1, word: { ...word, index: 4, reign: 5 } },
    ],
  };
  expect(headlineOf(told, quorum, lateMs + 1_000)?.kind).toBe('struck');
  expect(headlineOf(told, quorum, lateMs + newsMs)?.kind).toBe('decided');
});

test('counts at least a quorum as holding a committed entry whose reports are late', () => {
  const story = storyOf({ n1: ['leader', 5], n2: ['follower', 5], n3: ['follower', 5] });
  const word = { author: 'n3', text: 'pizza', request: '1/1', index: 3, reign: 5, seenMs: 0 };
  const moments: Story['moments'] = [{ kind: 'decided', atMs: 0, seenMs: 0, count: 1, word }];
  expect(headlineOf({ ...story, moments }, quorum, lateMs)).toMatchObject({ kind: 'decided', holders: 2 });
});
