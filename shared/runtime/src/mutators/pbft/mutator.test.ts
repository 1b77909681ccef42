import { clientInstanceName, serverInstanceName } from '@quorate/protocols/core';
import { validateViewChange } from '@quorate/protocols/pbft/certificates.js';
import { computeBatchDigest } from '@quorate/protocols/pbft/digests.js';
import type { PbftMessage } from '@quorate/protocols/pbft/messages.js';
import { parseMessage } from '@quorate/protocols/pbft/schemas.js';
import { getSignedStatements } from '@quorate/protocols/pbft/signed-statements.js';
import { describe, expect, it } from 'vitest';
import {
  makeCertificate,
  makePrePrepare,
  makePrepare,
  makeProposal,
  makeRequest,
  makeSignedStatement,
  makeViewChange,
} from '../../../../protocols/src/pbft/test/index.js';
import { createMutationContext } from '../../../testing/index.js';
import type { MutationKind } from '../../faults/index.js';
import { pbftMutator } from './mutator.js';

const voters = ['r0', 'r1', 'r2', 'r3'];
const batch = [makeRequest('a', 1), makeRequest('b', 1)];
const body = makeProposal(0, 5, batch);
const digest = 'd'.repeat(64);
const context = (self = 'r0', seed = 1) => createMutationContext<PbftMessage>(self, voters, seed);
const asked = makeViewChange('r0', 4, [makeCertificate('r0', ['r1', 'r2'], body)]);
const of: { readonly [type: string]: PbftMessage } = {
  prePrepare: makePrePrepare('r0', 0, 5, batch),
  prepare: { type: 'prepare', prepare: makePrepare('r0', body) },
  commit: { type: 'commit', ...body },
  checkpoint: {
    type: 'checkpoint',
    checkpoints: [makeSignedStatement('r0', 'checkpoint', { sequence: 4, digest })],
  },
  viewChange: { type: 'viewChange', viewChange: asked },
  newView: {
    type: 'newView',
    newView: makeSignedStatement('r0', 'new-view', {
      view: 4,
      viewChanges: [],
      prePrepares: [makeSignedStatement('r0', 'pre-prepare', { ...body, view: 4 })],
    }),
  },
  reply: {
    type: 'reply',
    view: 0,
    number: 1,
    results: [{ at: 0, result: Uint8Array.of(1, 2) }],
  },
};
const mutate = (
  message: PbftMessage,
  mutation: MutationKind | 'reorder',
  given: ReturnType<typeof context>,
) =>
  mutation === 'reorder'
    ? pbftMutator.equivocate(message, given)
    : pbftMutator.corrupt(message, mutation, given);
const mutationCases: readonly (readonly [string, MutationKind | 'reorder'])[] = [
  ['prePrepare', 'reorder'],
  ['prePrepare', 'alter-digest'],
  ['prePrepare', 'alter-sequence'],
  ['prepare', 'alter-digest'],
  ['prepare', 'alter-sequence'],
  ['commit', 'alter-digest'],
  ['checkpoint', 'alter-state'],
  ['viewChange', 'omit'],
  ['newView', 'omit'],
  ['reply', 'alter-result'],
];

describe('PBFT message mutator', () => {
  it.each(mutationCases)('a %s message remains well-formed after the %s mutation', (type, mutation) => {
    const original = of[type];
    if (original === undefined) throw new Error(`no fixture for ${type}`);
    const before = structuredClone(original);
    for (let seed = 1; seed <= 20; seed++) {
      const mutated = mutate(original, mutation, context('r0', seed));
      expect(mutated).not.toBeNull();
      if (mutated === null) continue;
      expect(original).toEqual(before);
      const to = mutated.type === 'reply' ? clientInstanceName : serverInstanceName;
      expect(parseMessage(structuredClone(mutated), to)).toEqual(mutated);
      const [outer] = getSignedStatements(mutated);
      expect([outer?.signer ?? 'r0', outer?.signature ?? null]).toEqual(['r0', null]);
    }
  });

  it('equivocates on new proposals, but not on proposals carried over in a NEW-VIEW', () => {
    const begins = of['newView'];
    if (begins === undefined) throw new Error('the newView fixture is missing');
    const byzantineContext = context('r0');
    pbftMutator.recordProposal(begins, byzantineContext);
    const again = makePrePrepare('r0', 4, 5, batch);
    pbftMutator.recordProposal(again, byzantineContext);
    const vote: PbftMessage = { type: 'commit', ...body, view: 4 };
    for (const original of [again, vote])
      expect(pbftMutator.equivocate(original, byzantineContext)).toBeNull();
    const next = makePrePrepare('r0', 4, 6, batch);
    pbftMutator.recordProposal(next, byzantineContext);
    expect(pbftMutator.equivocate(next, byzantineContext)).not.toBeNull();
  });

  it('makes all Byzantine nodes that have seen a proposal use the same conflicting digest for it', () => {
    const [original, vote, commit] = [of['prePrepare'], of['prepare'], of['commit']];
    if (original === undefined || vote === undefined || commit === undefined)
      throw new Error('a message fixture is missing');
    const primary = context('r0');
    const other = { ...context('r3'), reorderedDigests: new Map<string, string>() };
    for (const each of [primary, other]) pbftMutator.recordProposal(original, each);
    const mutated = pbftMutator.equivocate(original, primary);
    const sent = mutated?.type === 'prePrepare' ? mutated : null;
    expect(sent?.prePrepare.body.digest).toBe(computeBatchDigest([...batch].reverse()));
    const ownVote: PbftMessage = { type: 'prepare', prepare: makePrepare('r3', body) };
    const mutatedVote = pbftMutator.equivocate(ownVote, other);
    expect(mutatedVote?.type === 'prepare' ? mutatedVote.prepare.body.digest : null).toBe(
      sent?.prePrepare.body.digest,
    );
    const mutatedCommit = pbftMutator.equivocate(commit, other);
    expect(mutatedCommit?.type === 'commit' ? mutatedCommit.digest : null).toBe(sent?.prePrepare.body.digest);
    expect(pbftMutator.equivocate(commit, context('r3'))).toBeNull();
  });

  it('makes all Byzantine nodes swap two consecutive one-request batches in the same way', () => {
    const [one, two] = [makeRequest('a', 1), makeRequest('b', 1)];
    const proposals = [makePrePrepare('r0', 0, 5, [one]), makePrePrepare('r0', 0, 6, [two])];
    for (const byzantineContext of [context('r0'), context('r3', 9)]) {
      const sent = proposals.map((original) => {
        pbftMutator.recordProposal(original, byzantineContext);
        const vote: PbftMessage = { type: 'commit', ...original.prePrepare.body };
        const mutated = pbftMutator.equivocate(vote, byzantineContext);
        return mutated?.type === 'commit' ? mutated.digest : null;
      });
      expect(sent).toEqual([computeBatchDigest([]), computeBatchDigest([two, one])]);
    }
    const primary = context('r0');
    for (const original of proposals) pbftMutator.recordProposal(original, primary);
    const last = proposals[1] === undefined ? null : pbftMutator.equivocate(proposals[1], primary);
    expect(last).toMatchObject({ batch: [two, one] });
  });

  it('cannot produce a valid signature in another node’s name', () => {
    const forged: unknown[] = [];
    for (const [type, mutation] of mutationCases) {
      const original = of[type];
      if (original === undefined || getSignedStatements(original).length === 0 || type === 'checkpoint')
        continue;
      expect(mutate(original, mutation, context('r3'))).toBeNull();
      const made = pbftMutator.impersonate(original, 'r2', context('r3'));
      if (made !== null) forged.push(getSignedStatements(made)[0]);
    }
    expect(forged).not.toEqual([]);
    for (const outer of forged) expect(outer).toMatchObject({ signer: 'r2', signature: new Uint8Array(8) });
  });

  it('corrupts a VIEW-CHANGE by omitting certificates or by adding invalid or outdated ones', () => {
    const group = { replicas: voters, maxFaulty: 1, quorum: 3 };
    const again = makeCertificate('r1', ['r2', 'r3'], makeProposal(1, 6, [makeRequest('c', 1)]));
    const before = makeCertificate('r0', ['r1', 'r2'], makeProposal(0, 6, batch));
    const original: PbftMessage = {
      type: 'viewChange',
      viewChange: makeViewChange('r0', 4, [makeCertificate('r0', ['r1', 'r2'], body), again]),
    };
    const seen = new Set<string>();
    for (let seed = 1; seed <= 60; seed++) {
      const byzantineContext = context('r0', seed);
      pbftMutator.recordProposal(
        { type: 'viewChange', viewChange: makeViewChange('r0', 1, [before]) },
        byzantineContext,
      );
      pbftMutator.recordProposal(makePrePrepare('r1', 1, 7, batch), byzantineContext);
      const mutated = pbftMutator.corrupt(original, 'omit', byzantineContext);
      if (mutated?.type !== 'viewChange') throw new Error('the mutation changed the message type');
      const { prepared } = mutated.viewChange.body;
      const others = prepared
        .flatMap(({ prePrepare: each, prepares }) => [each, ...prepares])
        .filter(({ signer }) => signer !== 'r0');
      const why = validateViewChange(group, mutated.viewChange, { interval: 4, window: 8 });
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
});

it('equivocates with the null request in a run without batches, if its log has no other value', () => {
  const unbatched = { ...context(), isUnbatched: true };
  const conflicting = batch.map((request, i) => {
    const proposal = makePrePrepare('r0', 0, i + 1, [request]);
    pbftMutator.recordProposal(proposal, unbatched);
    return pbftMutator.equivocate(proposal, unbatched);
  });
  expect(conflicting).toMatchObject([{ batch: [] }, { batch: [] }]);
});
