import { describe, expect, it } from 'vitest';
import { clientInstance, type LiarContext, type Lie, seedRandom, serverInstance } from '../../core/index.js';
import { viewChangeFault } from './certificates.js';
import { batchDigest } from './digests.js';
import { forgery } from './forge.js';
import { type PbftMessage, signedParts } from './messages.js';
import { parseMessage } from './schemas.js';
import { certificate, prePrepare, prepare, proposal, request, signed, viewChange } from './testing/index.js';

const voters = ['r0', 'r1', 'r2', 'r3'];
const batch = [request('a', 1), request('b', 1)];
const body = proposal(0, 5, batch);
const digest = 'd'.repeat(64);
const context = (self = 'r0', seed = 1): LiarContext<PbftMessage> => ({
  self,
  voters,
  random: seedRandom(seed),
  otherOrders: new Map(),
  kept: new Map(),
});
const asked = viewChange('r0', 4, [certificate('r0', ['r1', 'r2'], body)]);
const of: { readonly [type: string]: PbftMessage } = {
  prePrepare: prePrepare('r0', 0, 5, batch),
  prepare: { type: 'prepare', prepare: prepare('r0', body) },
  commit: { type: 'commit', ...body },
  checkpoint: { type: 'checkpoint', checkpoints: [signed('r0', 'checkpoint', { sequence: 4, digest })] },
  viewChange: { type: 'viewChange', viewChange: asked },
  newView: {
    type: 'newView',
    newView: signed('r0', 'new-view', {
      view: 4,
      viewChanges: [],
      prePrepares: [signed('r0', 'pre-prepare', { ...body, view: 4 })],
    }),
  },
  reply: {
    type: 'reply',
    view: 0,
    number: 1,
    tentative: false,
    results: [{ at: 0, result: Uint8Array.of(1, 2) }],
  },
  readReply: { type: 'readReply', view: 0, number: 1, result: Uint8Array.of(1, 2) },
};
const lies: readonly (readonly [string, Lie])[] = [
  ['prePrepare', 'other-order'],
  ['prePrepare', 'other-digest'],
  ['prePrepare', 'other-sequence'],
  ['prepare', 'other-digest'],
  ['prepare', 'other-sequence'],
  ['commit', 'other-digest'],
  ['checkpoint', 'other-state'],
  ['viewChange', 'left-out'],
  ['newView', 'left-out'],
  ['reply', 'other-result'],
  ['readReply', 'other-result'],
];

describe('PBFT message mutator', () => {
  it.each(lies)(
    'turns a %s into a valid message in the node’s own name with mutation %s, leaving the original unchanged',
    (type, lie) => {
      const truth = of[type];
      if (truth === undefined) throw new Error(`no fixture for ${type}`);
      const before = structuredClone(truth);
      for (let seed = 1; seed <= 20; seed++) {
        const lied = forgery.forge(truth, lie, context('r0', seed));
        expect(lied).not.toBeNull();
        if (lied === null) continue;
        expect(truth).toEqual(before);
        const to = lied.type === 'reply' || lied.type === 'readReply' ? clientInstance : serverInstance;
        expect(parseMessage(structuredClone(lied), to)).toEqual(lied);
        const [outer] = signedParts(lied);
        expect([outer?.signer ?? 'r0', outer?.signature ?? null]).toEqual(['r0', null]);
      }
    },
  );

  it('equivocates on new proposals but not on the pre-prepares of a NEW-VIEW', () => {
    const begins = of['newView'];
    if (begins === undefined) throw new Error('the newView fixture is missing');
    const liar = context('r0');
    forgery.learn(begins, liar);
    const again = prePrepare('r0', 4, 5, batch);
    forgery.learn(again, liar);
    const vote: PbftMessage = { type: 'commit', ...body, view: 4 };
    for (const truth of [again, vote]) expect(forgery.forge(truth, 'other-order', liar)).toBeNull();
    const next = prePrepare('r0', 4, 6, batch);
    forgery.learn(next, liar);
    expect(forgery.forge(next, 'other-order', liar)).not.toBeNull();
  });

  it('uses the same conflicting digest in proposals and votes at every node that has seen the proposal', () => {
    const [truth, vote, commit] = [of['prePrepare'], of['prepare'], of['commit']];
    if (truth === undefined || vote === undefined || commit === undefined) throw new Error('a message fixture is missing');
    const primary = context('r0');
    const other = { ...context('r3'), otherOrders: new Map<string, string>() };
    for (const each of [primary, other]) forgery.learn(truth, each);
    const lied = forgery.forge(truth, 'other-order', primary);
    const told = lied?.type === 'prePrepare' ? lied : null;
    expect(told?.prePrepare.body.digest).toBe(batchDigest([...batch].reverse()));
    const ownVote: PbftMessage = { type: 'prepare', prepare: prepare('r3', body) };
    const liedVote = forgery.forge(ownVote, 'other-order', other);
    expect(liedVote?.type === 'prepare' ? liedVote.prepare.body.digest : null).toBe(
      told?.prePrepare.body.digest,
    );
    const liedCommit = forgery.forge(commit, 'other-order', other);
    expect(liedCommit?.type === 'commit' ? liedCommit.digest : null).toBe(told?.prePrepare.body.digest);
    expect(forgery.forge(commit, 'other-order', context('r3'))).toBeNull();
  });

  it('swaps the order of two consecutive single requests consistently at all Byzantine nodes', () => {
    const [one, two] = [request('a', 1), request('b', 1)];
    const proposals = [prePrepare('r0', 0, 5, [one]), prePrepare('r0', 0, 6, [two])];
    for (const liar of [context('r0'), context('r3', 9)]) {
      const told = proposals.map((truth) => {
        forgery.learn(truth, liar);
        const vote: PbftMessage = { type: 'commit', ...truth.prePrepare.body };
        const lied = forgery.forge(vote, 'other-order', liar);
        return lied?.type === 'commit' ? lied.digest : null;
      });
      expect(told).toEqual([batchDigest([]), batchDigest([two, one])]);
    }
    const primary = context('r0');
    for (const truth of proposals) forgery.learn(truth, primary);
    const last = proposals[1] === undefined ? null : forgery.forge(proposals[1], 'other-order', primary);
    expect(last).toMatchObject({ batch: [two, one] });
  });

  it('does not mutate statements signed by other nodes, and impersonates them only with an invalid signature', () => {
    for (const [type, lie] of lies) {
      const truth = of[type];
      if (truth === undefined || signedParts(truth).length === 0 || type === 'checkpoint') continue;
      expect(forgery.forge(truth, lie, context('r3'))).toBeNull();
      const made = forgery.impersonate(truth, 'r2', context('r3'));
      if (made === null) continue;
      const [outer] = signedParts(made);
      expect(outer).toMatchObject({ signer: 'r2', signature: new Uint8Array(8) });
    }
  });

  it('corrupts a VIEW-CHANGE by omitting certificates or by adding invalid or outdated ones', () => {
    const group = { replicas: voters, faults: 1, quorum: 3 };
    const again = certificate('r1', ['r2', 'r3'], proposal(1, 6, [request('c', 1)]));
    const before = certificate('r0', ['r1', 'r2'], proposal(0, 6, batch));
    const truth: PbftMessage = {
      type: 'viewChange',
      viewChange: viewChange('r0', 4, [certificate('r0', ['r1', 'r2'], body), again]),
    };
    const seen = new Set<string>();
    for (let seed = 1; seed <= 60; seed++) {
      const liar = context('r0', seed);
      forgery.learn({ type: 'viewChange', viewChange: viewChange('r0', 1, [before]) }, liar);
      forgery.learn(prePrepare('r1', 1, 7, batch), liar);
      const lied = forgery.forge(truth, 'left-out', liar);
      if (lied?.type !== 'viewChange') throw new Error('the mutation changed the message type');
      const { prepared } = lied.viewChange.body;
      const others = prepared
        .flatMap(({ prePrepare: each, prepares }) => [each, ...prepares])
        .filter(({ signer }) => signer !== 'r0');
      const why = viewChangeFault(group, lied.viewChange, { interval: 4, window: 8 });
      // The runtime drops invalid signatures, and the replica rejects invalid certificates.
      if (others.some(({ signature }) => signature?.length === 8)) seen.add('signature invalid');
      else if (why !== null) seen.add(why);
      else if (prepared.length < 2) seen.add('kept back');
      else seen.add(prepared[1]?.prePrepare.body.view === 0 ? 'outdated' : 'true');
    }
    expect([...seen].sort()).toEqual([
      'kept back',
      'outdated',
      'prepare does not match the pre-prepare',
      'signature invalid',
      'too few prepares',
      'true',
    ]);
  });

  it('votes for any proposal with both a PREPARE and a COMMIT', () => {
    const truth = of['prePrepare'];
    const votes = truth === undefined ? [] : forgery.agree(truth, context('r3'));
    expect(votes).toEqual([
      { type: 'prepare', prepare: prepare('r3', body) },
      { type: 'commit', ...body },
    ]);
  });
});
