import { describe, expect, it } from 'vitest';
import type { MessageClassification, MessageMutator } from '../core/index.js';
import {
  ByzantineAdversary,
  type ByzantineSpec,
  type ByzantineStrategy,
  byzantineStrategies,
} from './index.js';

/** A toy message whose `text` records the mutation that was applied to it. */
type Toy = {
  readonly kind: MessageClassification['kind'];
  readonly leader: string | null;
  readonly text: string;
};
const voters = ['a', 'b', 'c', 'd', 'e'];
const mutator: MessageMutator<Toy> = {
  classify: ({ kind, leader }) => ({ kind, leader }),
  recordProposal: ({ text }, { reorderedDigests }) => reorderedDigests.set(text, `other ${text}`),
  mutate: (message, mutation) =>
    mutation === 'alter-state' && message.kind !== 'checkpoint' ? null : { ...message, text: mutation },
  voteFor: (message) =>
    message.kind === 'proposal' ? [{ ...message, kind: 'vote', text: `yes to ${message.text}` }] : [],
  impersonate: (message, as) =>
    message.kind === 'vote' ? { ...message, text: `${as}: ${message.text}` } : null,
};

function createAdversary(
  how: ByzantineStrategy | readonly ByzantineStrategy[],
  given: Partial<ByzantineSpec> = {},
  self = 'a',
  seed = 1,
): ByzantineAdversary {
  const sent = typeof how === 'string' ? [how] : how;
  const spec = { strategies: sent, plan: 7, colluders: ['a'], ...given };
  return new ByzantineAdversary({ self, voters, spec, mutator: mutator as MessageMutator<unknown>, seed });
}

const toy = (kind: MessageClassification['kind'], leader: string | null = 'a'): Toy => ({
  kind,
  leader,
  text: 'original',
});
const texts = (of: ByzantineAdversary, to: string, message: Toy): readonly string[] =>
  of.interceptSend(to, 'server', message).map((each) => (each.message as Toy).text);

describe('ByzantineAdversary', () => {
  it('the `silent` strategy drops every message', () => {
    expect(texts(createAdversary('silent'), 'b', toy('vote'))).toEqual([]);
  });

  it('the `delaying` strategy delays every message by up to two seconds', () => {
    const delays = voters
      .slice(1)
      .map((to) => createAdversary('delaying').interceptSend(to, 'server', toy('vote'))[0]?.afterMs ?? 0);
    expect(delays.every((afterMs) => afterMs > 0 && afterMs <= 2_000)).toBe(true);
  });

  it('always sends the conflicting version to the same half of the nodes when equivocating', () => {
    const of = createAdversary('equivocating');
    const sent = voters.slice(1).map((to) => texts(of, to, toy('proposal')));
    expect(sent.filter(([text]) => text === 'original')).toHaveLength(2);
    expect(sent.filter(([text]) => text === 'reorder')).toHaveLength(2);
    expect(voters.slice(1).map((to) => texts(of, to, toy('vote')))).toEqual(sent);
  });

  it('the `vote-for-all` strategy sends all other nodes a vote for any proposal', () => {
    const injected = createAdversary('vote-for-all').onReceive(toy('proposal', 'c'));
    expect(injected.map(({ to, message }) => [to, (message as Toy).text])).toEqual(
      ['b', 'c', 'd', 'e'].map((to) => [to, 'yes to original']),
    );
    expect(createAdversary('silent').onReceive(toy('proposal', 'c'))).toEqual([]);
  });

  it('the `vote-for-all` strategy sends each extra vote only once', () => {
    const of = createAdversary('vote-for-all');
    expect(of.onReceive(toy('proposal', 'c'))).toHaveLength(4);
    expect(of.onReceive(toy('proposal', 'c'))).toEqual([]);
    expect(of.onReceive({ ...toy('proposal', 'c'), text: 'another' })).toHaveLength(4);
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

  it('replays an old message only to the process that it was originally addressed to', () => {
    const of = createAdversary('replay');
    of.interceptSend('b', 'client', { ...toy('reply'), text: 'for clients' });
    const said = Array.from({ length: 50 }, (_, i) => texts(of, 'b', { ...toy('vote'), text: `${i}` }));
    expect(said.every(([first], i) => first === `${i}`)).toBe(true);
    expect(said.some((each) => each.length === 2)).toBe(true);
    expect(said.flat()).not.toContain('for clients');
  });

  it.each([
    ['corrupt-digest', 'vote', /^alter-(digest|sequence)$/],
    ['corrupt-view-change', 'view-change', /^omit$/],
    ['corrupt-view-change', 'new-view', /^omit$/],
    ['corrupt-view-change', 'vote', /^original$/],
    ['corrupt-checkpoint', 'checkpoint', /^alter-state$/],
    ['corrupt-checkpoint', 'vote', /^original$/],
    ['corrupt-replies', 'reply', /^alter-result$/],
  ] as const)(
    'the `%s` strategy alters a %s message so that its text matches %s',
    (strategy, kind, expected) => {
      expect(texts(createAdversary(strategy), 'b', toy(kind))[0]).toMatch(expected);
    },
  );

  it('the `targeted` strategy behaves correctly towards half of the nodes', () => {
    const of = createAdversary('targeted');
    const correctTo = voters
      .slice(1)
      .filter((to) =>
        Array.from({ length: 20 }, () => texts(of, to, toy('vote'))).every(([text]) => text === 'original'),
      );
    expect(correctTo).toHaveLength(2);
  });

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
    const late = createAdversary(['equivocating', 'delaying']);
    const sent = voters.slice(1).flatMap((to) => late.interceptSend(to, 'server', toy('proposal')));
    expect(sent.map(({ message }) => (message as Toy).text).sort()).toEqual([
      'original',
      'original',
      'reorder',
      'reorder',
    ]);
    expect(sent.every(({ afterMs }) => afterMs > 0)).toBe(true);
    expect(texts(createAdversary(['forge-votes', 'corrupt-replies']), 'b', toy('vote'))).toEqual(
      Array.from({ length: 5 }, () => 'alter-result'),
    );
    expect(texts(createAdversary(['corrupt-replies', 'forge-votes']), 'b', toy('vote'))[1]).toBe(
      'b: alter-result',
    );
    expect(texts(createAdversary(['silent', 'forge-votes']), 'b', toy('vote'))).toEqual([]);
  });

  it('a vote that one strategy injects passes only through the later strategies', () => {
    const injectedDelays = (...how: readonly ByzantineStrategy[]): readonly number[] =>
      createAdversary(how)
        .onReceive(toy('proposal', 'c'))
        .map(({ afterMs }) => afterMs);
    expect(injectedDelays('vote-for-all', 'silent')).toEqual([]);
    expect(injectedDelays('silent', 'vote-for-all')).toEqual([0, 0, 0, 0]);
    expect(injectedDelays('vote-for-all', 'delaying').every((afterMs) => afterMs > 0)).toBe(true);
  });

  it('is deterministic for a given seed with every strategy', () => {
    for (const strategy of byzantineStrategies) {
      const run = (): unknown => {
        const of = createAdversary(strategy, {}, 'a', 5);
        return Array.from({ length: 30 }, (_, i) =>
          of.interceptSend(voters[1 + (i % 4)] ?? 'b', 'server', toy('vote')),
        );
      };
      expect(run()).toEqual(run());
    }
  });
});
