import { describe, expect, it } from 'vitest';
import {
  type AdversarySpec,
  ByzantineAdversary,
  type SimulatorStrategy,
  simulatorStrategies,
} from './index.js';
import type { MessageMutator } from './message-mutator.js';

/** A toy message whose `text` records the mutation that was applied to it. */
type Toy = {
  readonly kind: string;
  readonly leader: string | null;
  readonly text: string;
};
const voters = ['a', 'b', 'c', 'd', 'e'];
const mutator: MessageMutator<Toy> = {
  findProposer: ({ leader }) => leader,
  equivocate: (message) => ({ ...message, text: 'reorder' }),
  corrupt: (message, mutation) =>
    mutation === 'alter-state' && message.kind !== 'checkpoint' ? null : { ...message, text: mutation },
  impersonate: (message, as) =>
    message.kind === 'vote' ? { ...message, text: `${as}: ${message.text}` } : null,
};

function createAdversary(
  how: SimulatorStrategy | readonly SimulatorStrategy[],
  given: Partial<AdversarySpec> = {},
  self = 'a',
  seed = 1,
): ByzantineAdversary {
  const sent = typeof how === 'string' ? [how] : how;
  const spec = { strategies: sent, plan: 7, colluders: ['a'], ...given };
  return new ByzantineAdversary({ self, voters, spec, mutator: mutator as MessageMutator<unknown>, seed });
}

const toy = (kind: string, leader: string | null = 'a'): Toy => ({
  kind,
  leader,
  text: 'original',
});
const texts = (of: ByzantineAdversary, to: string, message: Toy): readonly string[] =>
  of.interceptSend(to, message).map((each) => (each as Toy).text);

describe('ByzantineAdversary', () => {
  it('the `silent` strategy drops every message', () => {
    expect(texts(createAdversary('silent'), 'b', toy('vote'))).toEqual([]);
  });

  it('always sends the conflicting version to the same half of the nodes when equivocating', () => {
    const of = createAdversary('equivocating');
    const sent = voters.slice(1).map((to) => texts(of, to, toy('proposal')));
    expect(sent.filter(([text]) => text === 'original')).toHaveLength(2);
    expect(sent.filter(([text]) => text === 'reorder')).toHaveLength(2);
    expect(voters.slice(1).map((to) => texts(of, to, toy('vote')))).toEqual(sent);
  });

  it('the `forge-votes` strategy adds votes in the names of all other nodes', () => {
    expect(texts(createAdversary('forge-votes'), 'b', toy('vote'))).toEqual([
      'original',
      'b: original',
      'c: original',
      'd: original',
      'e: original',
    ]);
    expect(texts(createAdversary('forge-votes'), 'b', toy('proposal'))).toEqual(['original']);
  });

  it.each([
    ['corrupt-digest', 'vote', /^alter-(digest|sequence)$/],
    ['corrupt-view-change', 'view-change', /^omit$/],
    ['corrupt-checkpoint', 'checkpoint', /^alter-state$/],
    ['corrupt-checkpoint', 'vote', /^original$/],
    ['corrupt-replies', 'reply', /^alter-result$/],
  ] as const)(
    'the `%s` strategy alters a %s message so that its text matches %s',
    (strategy, kind, expected) => {
      expect(texts(createAdversary(strategy), 'b', toy(kind))[0]).toMatch(expected);
    },
  );

  it('a colluding node withholds its votes from a correct leader', () => {
    const colluders = ['a', 'c'];
    const of = colluders.map((self) => createAdversary('colluding', { colluders }, self, self.length));
    expect(of.map((each) => texts(each, 'b', toy('vote', 'e')))).toEqual([[], []]);
    const versions = of.map((each) => ['b', 'd', 'e'].map((to) => texts(each, to, toy('vote', 'c'))[0]));
    expect(versions[0]).toEqual(versions[1]);
    expect(new Set(versions[0])).toEqual(new Set(['original', 'reorder']));
    expect(texts(createAdversary('colluding', { colluders }), 'c', toy('proposal'))).toEqual(['original']);
  });

  it('applies several strategies in order, each to the output of the previous one', () => {
    expect(texts(createAdversary(['forge-votes', 'corrupt-replies']), 'b', toy('vote'))).toEqual(
      Array.from({ length: 5 }, () => 'alter-result'),
    );
    expect(texts(createAdversary(['corrupt-replies', 'forge-votes']), 'b', toy('vote'))[1]).toBe(
      'b: alter-result',
    );
    expect(texts(createAdversary(['silent', 'forge-votes']), 'b', toy('vote'))).toEqual([]);
  });

  it('is deterministic for a given seed with every strategy', () => {
    for (const strategy of simulatorStrategies) {
      const run = (): unknown => {
        const of = createAdversary(strategy, {}, 'a', 5);
        return Array.from({ length: 30 }, (_, i) =>
          of.interceptSend(voters[1 + (i % 4)] ?? 'b', toy('vote')),
        );
      };
      expect(run()).toEqual(run());
    }
  });
});
