import type { Observation } from '@quorate/shared/core';
import { faultKinds, findSimulated, runSeed } from '@quorate/shared/sim';
import type { TraceEvent } from '@quorate/shared/trace';
import { expect, test } from 'vitest';
import { agreeingOn } from './agreeing.js';
import { noStory } from './no-story.js';
import { toldApart, withProposal } from './proposals.js';
import { hear, type Story } from './story.js';

type Event = Extract<TraceEvent, { readonly type: 'proposed' }>;

const proposed = (node: string, sequence: number, digest: string, ...words: readonly string[]): Event => ({
  type: 'proposed',
  node,
  sequence,
  digest,
  reign: 0,
  entries: words.map((word) => [word === 'tea' ? 'kim' : 'oto', `put /lunch ${word}`, '1/1'] as const),
  life: 1,
  seq: 1,
  count: 1,
  run: 'r',
  instance: 'server',
  clock: 1,
  atMs: 0,
  wallMs: 0,
});

function toldBy(events: readonly Event[]): string | null {
  const proposals = events.reduce(
    (before, event) => withProposal(before, event.node, event, 0),
    noStory.proposals,
  );
  const told = toldApart(proposals, 0, 'ada');
  return told === null ? null : told.map(({ to, word }) => `${to} ${word?.text ?? '-'}`).join(', ');
}

test('finds two replicas that received conflicting proposals, starting at the first conflicting sequence number', () => {
  const same = [
    proposed('ada', 1, 'a', 'tea'),
    proposed('jun', 1, 'a', 'tea'),
    proposed('lea', 1, 'a', 'tea'),
  ];
  expect(toldBy(same)).toBeNull();
  const first = [
    ...same,
    proposed('ada', 2, 'b', 'tea'),
    proposed('lea', 2, 'n'),
    proposed('jun', 2, 'b', 'tea'),
  ];
  expect(toldBy(first)).toBe('jun tea, lea -');
  const later = [proposed('jun', 3, 'c', 'pizza'), proposed('lea', 3, 'd', 'pizza', 'tea')];
  expect(toldBy([...first, ...later])).toBe('jun tea, lea pizza');
});

test('does not treat the primary’s own copy of a proposal as evidence of equivocation', () => {
  expect(toldBy([proposed('ada', 1, 'a', 'tea'), proposed('jun', 1, 'b', 'pizza')])).toBeNull();
});

test('reports the lowest prepare count among the replicas until one of them executes the command', () => {
  const heard = ['ada', 'jun', 'lea'].reduce<Story>(
    (story, node) =>
      hear(story, proposed(node, 3, node === 'lea' ? 'b' : 'a', 'tea'), { atMs: 0, seenMs: 0 }),
    noStory,
  );
  const at = (executed: number): Story => {
    const member = (digest: string, prepares: number) => ({
      life: 1,
      isUp: true,
      role: 'backup',
      reign: 0,
      observation: {
        slots: { executed, shown: [{ sequence: 3, digest, prepares }] },
      } as unknown as Observation,
    });
    const members = new Map([
      ['ada', member('a', 2)],
      ['jun', member('a', 3)],
      ['lea', member('b', 1)],
    ]);
    return { ...heard, members };
  };
  expect(agreeingOn(at(2))).toMatchObject([{ word: { text: 'tea' }, agree: 2 }]);
  expect(agreeingOn(at(3))).toEqual([]);
});

test('attributes equivocation only to the Byzantine node, under every kind of fault', () => {
  const protocol = findSimulated('pbft');
  if (protocol === null) throw new Error('The simulator has no protocol named pbft.');
  const seeds = process.env['QUORATE_FULL'] === '1' ? 200 : 4;
  const [liar, strategies] = ['node1', ['equivocating']] as const;
  const faults = new Set(faultKinds);
  let told = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    let story: Story = noStory;
    const onTrace = (events: readonly TraceEvent[]): void => {
      for (const event of events) story = hear(story, event, { atMs: event.atMs, seenMs: event.atMs });
    };
    const liars = new Map([[liar, { strategies, plan: seed, club: [liar] }]]);
    runSeed({ protocol, nodes: 4, seed, steps: 1_500, faults, liars, onTrace });
    for (const moment of story.moments) {
      if (moment.kind !== 'two-stories') continue;
      told += 1;
      expect(moment.node, `seed ${seed}`).toBe(liar);
    }
  }
  expect(told).toBeGreaterThan(0);
});
