/* The reasons that seeded runs rarely reach. `shared/simulator/src/reasons/pbft.integration.test.ts` checks the others. */

import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import { listReasons, maxCounterJump, type NodeId, type Reason } from '../../core/index.js';
import { computeBatchDigest, nullRequestDigest } from '../digests.js';
import { maxRequestsPerClient, type PbftMessage } from '../messages.js';
import { pbftReplica } from '../replica.js';
import {
  type InFlightPbftMessage,
  makeCertificate,
  makeNewView,
  makePrePrepare,
  makePrepare,
  makeProposal,
  makeRequest,
  makeViewChange,
  PbftCluster,
} from './index.js';

const [pizza, tea] = [[makeRequest('client', 1, 'pizza')], [makeRequest('client', 1, 'tea')]];
const [pizzaDigest, teaDigest] = [pizza, tea].map((batch) => computeBatchDigest(batch).slice(0, 8));

/** Delivers a message, and returns the receiver's reasons. */
function deliver(
  group: PbftCluster,
  from: NodeId,
  message: PbftMessage,
  to: NodeId = 'r2',
): readonly Reason[] {
  group.sendFrom(from, message, to);
  return group.node(to).reasons;
}

const prepare = (signer: NodeId, view: number, batch = pizza): PbftMessage => ({
  type: 'prepare',
  prepare: makePrepare(signer, makeProposal(view, 1, batch)),
});

describe('the reasons of the normal case', () => {
  it('name both requests when a proposal or a vote differs from the accepted one, even if it is repeated', () => {
    const group = new PbftCluster();
    deliver(group, 'r0', makePrePrepare('r0', 0, 1, pizza));
    const values = { sequence: 1, digest: teaDigest, accepted: pizzaDigest };
    expect(deliver(group, 'r0', makePrePrepare('r0', 0, 1, tea))).toEqual([
      { code: 'conflicting-pre-prepare', ...values },
    ]);
    for (let copy = 0; copy < 2; copy++) {
      expect(deliver(group, 'r1', prepare('r1', 0, tea))).toEqual([{ code: 'prepare-mismatch', ...values }]);
      expect(deliver(group, 'r1', { type: 'commit', ...makeProposal(0, 1, tea) })).toEqual([
        { code: 'commit-mismatch', ...values },
      ]);
    }
  });

  it.each<[NodeId, PbftMessage, Reason]>([
    [
      'r1',
      makePrePrepare('r1', 0, 1, pizza),
      { code: 'not-from-primary', view: 0, signer: 'r1', primary: 'r0' },
    ],
    ['r3', makeNewView('r3', 1, []), { code: 'not-from-primary', view: 1, signer: 'r3', primary: 'r1' }],
    ['r3', makePrePrepare('r3', 3, 1, pizza), { code: 'future-view', view: 3, ownView: 0 }],
    ['r0', prepare('r0', 0), { code: 'prepare-from-primary', view: 0, primary: 'r0' }],
    ['r1', prepare('r2', 0), { code: 'own-message' }],
    ['r1', prepare('stranger', 0), { code: 'not-permitted' }],
  ])('explain a message from %s with the wrong signer or view (%#)', (from, message, reason) => {
    expect(deliver(new PbftCluster(), from, message)).toEqual([reason]);
  });

  it('name the later view in which a replica has already voted', () => {
    const group = new PbftCluster();
    deliver(group, 'r3', prepare('r3', 1));
    deliver(group, 'r3', { type: 'commit', ...makeProposal(1, 1, pizza) });
    const superseded = [{ code: 'superseded-vote', view: 0, laterView: 1 }];
    expect(deliver(group, 'r3', prepare('r3', 0))).toEqual(superseded);
    expect(deliver(group, 'r3', { type: 'commit', ...makeProposal(0, 1, pizza) })).toEqual(superseded);
  });

  it('say that a client has too many requests waiting', () => {
    const group = new PbftCluster();
    const request = (number: number): PbftMessage => ({
      type: 'request',
      request: makeRequest('client', number),
    });
    for (let i = 0; i < maxRequestsPerClient; i++) deliver(group, 'client', request(2 + i));
    expect(deliver(group, 'client', request(1))).toEqual([{ code: 'queue-full', client: 'client' }]);
  });
});

describe('the reasons of a view change', () => {
  const certificate = makeCertificate('r0', ['r1', 'r3'], makeProposal(0, 1, pizza));
  const leaving = { code: 'new-view-refused', view: 2 };

  it.each([
    ['replaces', [makeProposal(1, 1, tea)], { sequence: 1, digest: teaDigest, expected: pizzaDigest }],
    [
      'nullifies',
      [makeProposal(1, 1, [])],
      { sequence: 1, digest: nullRequestDigest.slice(0, 8), expected: pizzaDigest },
    ],
    ['drops', [], { sequence: 1, digest: null, expected: pizzaDigest }],
    ['moves', [makeProposal(1, 2, pizza)], { sequence: 1, digest: null, expected: pizzaDigest }],
    [
      'adds to',
      [makeProposal(1, 1, pizza), makeProposal(1, 2, tea)],
      { sequence: 2, digest: teaDigest, expected: null },
    ],
  ])('say where a NEW-VIEW %s the prepared request', (_, proposals, values) => {
    const group = new PbftCluster();
    const newView = makeNewView('r1', 1, group.forwardViewChanges([certificate]), proposals);
    expect(deliver(group, 'r1', newView)).toEqual([{ code: 'new-view-wrong', view: 1, ...values }, leaving]);
  });

  it('say that a wrong NEW-VIEW is accepted unchecked, unless its proposals are for another view', () => {
    const group = new PbftCluster(4, { unsafeDisabledRules: ['check-new-view'] });
    const viewChanges = group.forwardViewChanges([certificate]);
    const state = structuredClone(group.state('r2'));
    // The cluster's checker would stop at the invalid view, so the replica is stepped by itself.
    const receive = (view: number): readonly Reason[] => {
      const message = makeNewView('r1', 1, viewChanges, [makeProposal(view, 1, tea)]);
      return listReasons(
        pbftReplica.step(structuredClone(state), { type: 'deliver', now: 0, from: 'r1', message }),
      );
    };
    expect(receive(1)[0]).toEqual({ code: 'new-view-unchecked', view: 1 });
    expect(receive(2)[0]).toMatchObject({ code: 'new-view-wrong' });
  });

  it('count the replicas behind a NEW-VIEW without a quorum', () => {
    const group = new PbftCluster();
    const two = group.forwardViewChanges([]).slice(0, 2);
    expect(deliver(group, 'r1', makeNewView('r1', 1, [...two, ...two]))).toEqual([
      { code: 'new-view-unproven', view: 1, count: 2, needed: 3 },
      leaving,
    ]);
  });

  it('name the replica whose VIEW-CHANGE is missing', () => {
    const group = new PbftCluster();
    const cited = [...group.forwardViewChanges([]).slice(0, 2), makeViewChange('r3', 1, [certificate])];
    expect(deliver(group, 'r1', makeNewView('r1', 1, cited))).toEqual([
      { code: 'new-view-incomplete', view: 1, signer: 'r3' },
    ]);
  });

  it('name the signer of a VIEW-CHANGE whose certificate lacks a quorum', () => {
    const viewChange = makeViewChange('r3', 1, [makeCertificate('r0', ['r3'], makeProposal(0, 1, tea))]);
    expect(deliver(new PbftCluster(), 'r1', { type: 'viewChange', viewChange })).toEqual([
      { code: 'view-change-invalid', view: 1, signer: 'r3' },
    ]);
  });

  it('say that a view is implausibly high', () => {
    const view = maxCounterJump + 1;
    expect(
      deliver(new PbftCluster(), 'r3', { type: 'viewChange', viewChange: makeViewChange('r3', view) }),
    ).toEqual([{ code: 'view-too-high', view, ownView: 0 }]);
  });

  it('say that the next primary cannot use a VIEW-CHANGE for a later view', () => {
    const group = new PbftCluster();
    group.failFirstPrimary();
    deliver(group, 'r3', { type: 'viewChange', viewChange: makeViewChange('r3', 2) }, 'r1');
    expect(deliver(group, 'r2', { type: 'viewChange', viewChange: makeViewChange('r2', 1) }, 'r1')).toEqual([
      { code: 'few-usable-view-changes', view: 1, needed: 3 },
    ]);
  });

  it('say that an accepted batch has not committed, although no client is waiting', () => {
    const group = new PbftCluster(4, { viewTimeoutMaxMs: 1_000 });
    const reasons: Reason[] = [];
    group.onStep = (id) => id === 'r2' && reasons.push(...group.node(id).reasons);
    group.sendRequest('client', 'r0');
    group.advanceUntil(
      () => group.state('r2').view > 0,
      5_000,
      ({ message }) => message.type === 'status' || message.type === 'prePrepare',
    );
    expect(reasons).toContainEqual({ code: 'batch-not-committed', view: 1 });
  });
});

describe('the reasons of a state transfer', () => {
  it('say that the replica has no such checkpoint', () => {
    expect(deliver(new PbftCluster(), 'r3', { type: 'fetch', sequence: 4 })).toEqual([
      { code: 'state-unavailable', sequence: 4 },
    ]);
  });

  it('distinguish a state without proof from one that comes at the wrong time', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', isolating('r3'));
    expect(deliver(group, 'r3', { type: 'fetch', sequence: 4 }, 'r0')).toEqual([
      { code: 'state-offered', sequence: 4 },
    ]);
    const receive = (flight: InFlightPbftMessage): readonly Reason[] => {
      group.deliver(flight);
      return group.node('r3').reasons;
    };
    const reasons = group.inFlightOfType('state').flatMap((flight) => {
      const { message } = flight;
      const unproven = { ...message, checkpoint: { ...message.checkpoint, proof: [] } };
      const early = [{ ...flight, message: unproven }, flight, flight].flatMap(receive);
      group.flush();
      return [...early, ...receive(flight)];
    });
    expect(reasons).toEqual([
      { code: 'state-unproven', sequence: 4, needed: 2 },
      { code: 'state-accepted', sequence: 4, needed: 2 },
      { code: 'state-unwanted', sequence: 4, isBusy: true },
      { code: 'state-unwanted', sequence: 4, isBusy: false },
    ]);
  });
});
