// @module-tag seeded
import { encodeChatCommand } from '@quorate/protocols/commands';
import { type NodeId, nextBoolean, pickRandom, seedRandom } from '@quorate/protocols/core';
import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { type ContestedSlot, type ManualChoice, requestKnownNote } from '@quorate/runtime/faults';
import { expect, test } from 'vitest';
import { createSimulatedIdentity } from '../cluster/crypto.js';
import { simulatedProtocols } from '../simulated.js';
import { ClusterHistory } from './history.js';

const seeds = listSeeds([1, 2, 3, 4, 5, 6, 7, 8], 200);

/** Starts four replicas, of which those at `positions` are played by hand, and submits pizza and tea. */
function startGame(positions: readonly number[], seed = 1, options: object = {}) {
  const protocol = simulatedProtocols.pbft;
  const identities = ['Ada', 'Jun', 'Kim', 'Lea'].map(createSimulatedIdentity);
  const voters = identities.map(({ id }) => id);
  const [ada = '', jun = '', kim = '', lea = ''] = voters;
  const protocolOptions = protocol.parseOptions({ retryMinMs: 50, viewTimeoutMs: 400, ...options });
  const history = new ClusterHistory({
    ...{ room: 'test', run: 'run', protocol, protocolOptions, identities, voters, seed },
    minCheckpointIntervalMs: Number.POSITIVE_INFINITY,
  });
  const players = voters.filter((_, i) => positions.includes(i));
  const correct = voters.filter((node) => !players.includes(node));
  const play = (node: NodeId, slot: ContestedSlot | null, choices: readonly ManualChoice[]): void =>
    void history.perform({ type: 'play', node, play: { slot, choices, holdsAll: true } });
  const submit = (node: NodeId, value: string): void =>
    void history.perform({ type: 'propose', node, operation: encodeChatCommand(node, value) });
  const readEvents = () => {
    history.cluster.flushTraces();
    return history.trace.all;
  };
  const findDigest = (value: string): string => {
    const note = readEvents()
      .filter((event) => event.type === 'note')
      .findLast(({ code, data }) => code === requestKnownNote && data['value'] === value);
    // A player can also vote for a request that does not exist.
    return String(note?.data['digest'] ?? '0'.repeat(64));
  };
  history.advance(100);
  for (const node of players) play(node, null, []);
  submit(kim, 'pizza');
  submit(lea, 'tea');
  history.advance(100);
  return {
    ...{ history, voters, players, correct, ada, jun, kim, lea, play, submit, readEvents },
    getSlot: (epoch: number, sequence = 1, first = 'pizza', second = 'tea'): ContestedSlot => ({
      epoch,
      sequence,
      digests: [findDigest(first), findDigest(second)],
    }),
    listViews: () => correct.map((node) => history.cluster.observed(node)?.epoch ?? 0),
    /** Returns whether two correct replicas have had different stores at the same index. */
    hasFork: (): boolean => {
      const applied = readEvents()
        .filter((event) => event.type === 'applied')
        .filter(({ node }) => correct.includes(node));
      return applied.some((a) => applied.some((b) => a.last === b.last && a.digest !== b.digest));
    },
    listReasons: (node: NodeId) =>
      readEvents().flatMap((event) =>
        event.type === 'delivered' && event.node === node
          ? (event.reasons ?? []).map(({ code }) => code)
          : [],
      ),
  };
}

test('a random player never breaks agreement alone, and the cluster recovers once the player stops', () => {
  const seen = new Set<string>();
  for (const seed of seeds) {
    const random = seedRandom(seed, 'player');
    const game = startGame([seed % 4], seed);
    const { history, correct, voters } = game;
    const [player = ''] = game.players;
    for (let round = 0; round < 4; round++) {
      const [first, second] = round === 0 ? ['pizza', 'tea'] : [`a${round}`, `b${round}`];
      if (round > 0) for (const [i, value] of [first, second].entries()) game.submit(correct[i] ?? '', value);
      history.advance(60);
      // A primary that is away for a while brings about view changes, also to the player's own view.
      const view = Math.max(...game.listViews());
      const away = correct.filter((node) => node === voters[view % 4] && nextBoolean(random, 0.6));
      const executed = Math.min(
        ...correct.map((node) => history.cluster.observed(node)?.slots?.executed ?? 0),
      );
      const sequence = Math.max(1, executed + pickRandom(random, [0, 1, 1]));
      for (const epoch of [view, view + 1]) {
        const choices = correct.flatMap((to): ManualChoice[] => [
          { phase: 'ViewChange', to, request: pickRandom(random, ['report', 'hide', 'hide', null] as const) },
          ...(['NewView', 'PrePrepare', 'Prepare', 'Commit'] as const).map((phase) => ({
            phase,
            to,
            request: pickRandom(random, [0, 0, 1, 1, null] as const),
          })),
        ]);
        game.play(player, game.getSlot(epoch, sequence, first, second), choices);
        history.advance(epoch === view ? 20 : 900);
        for (const node of away) history.perform({ type: epoch === view ? 'crash' : 'restart', node });
        if (epoch === view) for (const node of correct) if (!away.includes(node)) game.submit(node, 'more');
      }
    }
    history.perform({ type: 'clearFaults' });
    history.advance(8_000);
    expect(history.cluster.monitor.violations, `seed ${seed}`).toEqual([]);
    expect(new Set(correct.map((node) => history.cluster.observed(node)?.appliedIndex)).size).toBe(1);
    expect(game.hasFork(), `seed ${seed}`).toBe(false);
    expect(history.cluster.observed(correct[0] ?? '')?.appliedIndex, `seed ${seed}`).toBeGreaterThan(1);
    expect(game.readEvents().filter((event) => event.type === 'crashed' && event.why !== '')).toEqual([]);
    for (const code of correct.flatMap(game.listReasons)) seen.add(code);
  }
  if (isSweep) return;
  expect([...seen]).toEqual(
    expect.arrayContaining(['new-view-wrong', 'new-view-accepted', 'conflicting-pre-prepare']),
  );
});

test('two players break agreement among four', () => {
  const { history, ada, jun, correct, play, getSlot, hasFork } = startGame([0, 1]);
  const split = (phase: 'PrePrepare' | 'Prepare' | 'Commit') =>
    correct.map((to, i): ManualChoice => ({ phase, to, request: i === 0 ? 0 : 1 }));
  play(ada, getSlot(0), [...split('PrePrepare'), ...split('Commit')]);
  play(jun, getSlot(0), [...split('Prepare'), ...split('Commit')]);
  history.advance(50);
  expect(hasFork()).toBe(true);
});

test('the backups wait during a turn, and replace a primary that has sent nothing after it', () => {
  const { history, ada, listViews } = startGame([0]);
  const holdFrom = (epoch: number): void => {
    const on = { event: 'turn', player: ada, epoch, sequence: 1, kinds: ['Prepare'] } as const;
    history.perform({ type: 'addBreakpoint', id: `turn ${epoch}`, breakpoint: { action: 'hold', on } });
    history.perform({ type: 'removeBreakpoints', ids: [`turn ${epoch - 1}`] });
    history.advance(30_000);
  };
  holdFrom(0);
  expect(listViews()).toEqual([0, 0, 0]);
  holdFrom(1);
  expect(listViews()).toEqual([1, 1, 1]);
});

test.each([
  ['follows the certificates', 0, [], 'new-view-accepted'],
  ['contradicts the certificates', 1, [], 'new-view-wrong'],
  ['contradicts them unchecked', 1, ['check-new-view'], 'new-view-unchecked'],
] as const)('a new primary that hides its certificate and %s', (_, request, unsafeDisabledRules, reason) => {
  const game = startGame([1], 1, { unsafeDisabledRules });
  const { history, ada, jun, kim, lea } = game;
  const [first] = history.cluster.observed(kim)?.slots?.shown ?? [];
  const isPizzaFirst = game.getSlot(1).digests[0].startsWith(first?.digest ?? '');
  const slot = isPizzaFirst ? game.getSlot(1) : game.getSlot(1, 1, 'tea', 'pizza');
  history.perform({ type: 'crash', node: ada });
  game.submit(kim, 'soup');
  game.play(
    jun,
    slot,
    [kim, lea].flatMap((to): ManualChoice[] => [
      { phase: 'ViewChange', to, request: 'hide' },
      { phase: 'NewView', to, request },
    ]),
  );
  history.advance(700);
  expect(game.listReasons(lea).filter((code) => /^new-view-(wrong|accepted|unchecked)/.test(code))).toEqual([
    reason,
  ]);
  const reports = game
    .readEvents()
    .flatMap((event) =>
      event.type === 'sent' && event.info.summary['of'] === jun ? event.info.entries : [],
    );
  // It still reports the second sequence number.
  expect(new Set(reports)).toEqual(new Set([1]));
});
