import { describe, expect, it } from 'vitest';
import type { Forgery, Word } from '../core/index.js';
import { Liar, type LiarSpec, type Strategy, strategies } from './index.js';

/** A toy message whose `text` records the mutation that was applied to it. */
type Toy = { readonly kind: Word['kind']; readonly leader: string | null; readonly text: string };
const voters = ['a', 'b', 'c', 'd', 'e'];
const forgery: Forgery<Toy> = {
  wordOf: ({ kind, leader }) => ({ kind, leader }),
  learn: ({ text }, { otherOrders }) => otherOrders.set(text, `other ${text}`),
  forge: (message, lie) =>
    lie === 'other-state' && message.kind !== 'checkpoint' ? null : { ...message, text: lie },
  agree: (message) =>
    message.kind === 'proposal' ? [{ ...message, kind: 'vote', text: `yes to ${message.text}` }] : [],
  impersonate: (message, as) =>
    message.kind === 'vote' ? { ...message, text: `${as}: ${message.text}` } : null,
};

function liar(
  how: Strategy | readonly Strategy[],
  given: Partial<LiarSpec> = {},
  self = 'a',
  seed = 1,
): Liar {
  const told = typeof how === 'string' ? [how] : how;
  const spec = { strategies: told, plan: 7, club: ['a'], ...given };
  return new Liar({ self, voters, spec, forgery: forgery as Forgery<unknown>, seed });
}

const toy = (kind: Word['kind'], leader: string | null = 'a'): Toy => ({ kind, leader, text: 'truth' });
const texts = (of: Liar, to: string, message: Toy): readonly string[] =>
  of.say(to, 'server', message).map((each) => (each.message as Toy).text);

describe('ByzantineAdversary', () => {
  it('drops every message with the silent strategy', () => {
    expect(texts(liar('silent'), 'b', toy('vote'))).toEqual([]);
  });

  it('delays every message by up to two seconds with the delaying strategy', () => {
    const delays = voters
      .slice(1)
      .map((to) => liar('delaying').say(to, 'server', toy('vote'))[0]?.afterMs ?? 0);
    expect(delays.every((afterMs) => afterMs > 0 && afterMs <= 2_000)).toBe(true);
  });

  it('always sends the conflicting version to the same half of the nodes when equivocating', () => {
    const of = liar('equivocating');
    const told = voters.slice(1).map((to) => texts(of, to, toy('proposal')));
    expect(told.filter(([text]) => text === 'truth')).toHaveLength(2);
    expect(told.filter(([text]) => text === 'other-order')).toHaveLength(2);
    expect(voters.slice(1).map((to) => texts(of, to, toy('vote')))).toEqual(told);
  });

  it('sends a vote for any proposal to all other nodes with the vote-for-all strategy', () => {
    const remarks = liar('vote-for-all').hear(toy('proposal', 'c'));
    expect(remarks.map(({ to, message }) => [to, (message as Toy).text])).toEqual(
      ['b', 'c', 'd', 'e'].map((to) => [to, 'yes to truth']),
    );
    expect(liar('silent').hear(toy('proposal', 'c'))).toEqual([]);
  });

  it('injects each vote only once with the vote-for-all strategy', () => {
    const of = liar('vote-for-all');
    expect(of.hear(toy('proposal', 'c'))).toHaveLength(4);
    expect(of.hear(toy('proposal', 'c'))).toEqual([]);
    expect(of.hear({ ...toy('proposal', 'c'), text: 'another' })).toHaveLength(4);
  });

  it('adds votes in the names of all other nodes with the forge-votes strategy', () => {
    expect(texts(liar('forge-votes'), 'b', toy('vote'))).toEqual([
      'truth',
      'b: truth',
      'c: truth',
      'd: truth',
      'e: truth',
    ]);
    expect(texts(liar('forge-votes'), 'b', toy('proposal'))).toEqual(['truth']);
  });

  it('replays only messages that were sent to the same instance', () => {
    const of = liar('replay');
    of.say('b', 'client', { ...toy('reply'), text: 'for clients' });
    const said = Array.from({ length: 50 }, (_, i) => texts(of, 'b', { ...toy('vote'), text: `${i}` }));
    expect(said.every(([first], i) => first === `${i}`)).toBe(true);
    expect(said.some((each) => each.length === 2)).toBe(true);
    expect(said.flat()).not.toContain('for clients');
  });

  it.each([
    ['corrupt-digest', 'vote', /^other-(digest|sequence)$/],
    ['lie-in-view-change', 'view-change', /^left-out$/],
    ['lie-in-view-change', 'new-view', /^left-out$/],
    ['lie-in-view-change', 'vote', /^truth$/],
    ['lie-in-checkpoint', 'checkpoint', /^other-state$/],
    ['lie-in-checkpoint', 'vote', /^truth$/],
    ['lie-to-clients', 'reply', /^other-result$/],
  ] as const)('with strategy %s, the text of a %s message matches %s', (strategy, kind, expected) => {
    expect(texts(liar(strategy), 'b', toy(kind))[0]).toMatch(expected);
  });

  it('behaves correctly towards half of the nodes with the targeted strategy', () => {
    const of = liar('targeted');
    const honestTo = voters
      .slice(1)
      .filter((to) =>
        Array.from({ length: 20 }, () => texts(of, to, toy('vote'))).every(([text]) => text === 'truth'),
      );
    expect(honestTo).toHaveLength(2);
  });

  it('withholds votes from leaders that are not colluders, and equivocates consistently with the other colluders', () => {
    const club = ['a', 'c'];
    const of = club.map((self) => liar('colluding', { club }, self, self.length));
    expect(of.map((each) => texts(each, 'b', toy('vote', 'e')))).toEqual([[], []]);
    const stories = of.map((each) => ['b', 'd', 'e'].map((to) => texts(each, to, toy('vote', 'c'))[0]));
    expect(stories[0]).toEqual(stories[1]);
    expect(new Set(stories[0])).toEqual(new Set(['truth', 'other-order']));
    expect(texts(liar('colluding', { club }), 'c', toy('proposal'))).toEqual(['truth']);
  });

  it('applies several strategies in order, each to the output of the previous one', () => {
    const late = liar(['equivocating', 'delaying']);
    const told = voters.slice(1).flatMap((to) => late.say(to, 'server', toy('proposal')));
    expect(told.map(({ message }) => (message as Toy).text).sort()).toEqual([
      'other-order',
      'other-order',
      'truth',
      'truth',
    ]);
    expect(told.every(({ afterMs }) => afterMs > 0)).toBe(true);
    expect(texts(liar(['forge-votes', 'lie-to-clients']), 'b', toy('vote'))).toEqual(
      Array.from({ length: 5 }, () => 'other-result'),
    );
    expect(texts(liar(['lie-to-clients', 'forge-votes']), 'b', toy('vote'))[1]).toBe('b: other-result');
    expect(texts(liar(['silent', 'forge-votes']), 'b', toy('vote'))).toEqual([]);
  });

  it('passes injected votes only through the strategies after the one that injected them', () => {
    const heard = (...how: readonly Strategy[]): readonly number[] =>
      liar(how)
        .hear(toy('proposal', 'c'))
        .map(({ afterMs }) => afterMs);
    expect(heard('vote-for-all', 'silent')).toEqual([]);
    expect(heard('silent', 'vote-for-all')).toEqual([0, 0, 0, 0]);
    expect(heard('vote-for-all', 'delaying').every((afterMs) => afterMs > 0)).toBe(true);
  });

  it('is deterministic for a given seed with every strategy', () => {
    for (const strategy of strategies) {
      const tell = (): unknown => {
        const of = liar(strategy, {}, 'a', 5);
        return Array.from({ length: 30 }, (_, i) =>
          of.say(voters[1 + (i % 4)] ?? 'b', 'server', toy('vote')),
        );
      };
      expect(tell()).toEqual(tell());
    }
  });
});
