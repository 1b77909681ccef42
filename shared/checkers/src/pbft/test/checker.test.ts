import { type DiskOp, type Effect, emptyDisk, type ProcessEvent } from '@quorate/protocols/core';
import { nullRequestDigest } from '@quorate/protocols/pbft/digests.js';
import type {
  Batch,
  PbftMessage,
  PreparedCertificate,
  StableCheckpoint,
} from '@quorate/protocols/pbft/messages.js';
import { parseOptions } from '@quorate/protocols/pbft/options.js';
import { pbftReplica } from '@quorate/protocols/pbft/replica.js';
import { getOrCreateSlot } from '@quorate/protocols/pbft/slots.js';
import { initialCheckpoint, type PbftState } from '@quorate/protocols/pbft/state.js';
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
import { PbftInvariantChecker } from '../checker.js';

const voters = ['r0', 'r1', 'r2', 'r3'];
const options = parseOptions({ checkpointInterval: 4, window: 8 });
const a: Batch = [makeRequest('a', 1)];
const b: Batch = [makeRequest('b', 1)];
const tick: ProcessEvent<PbftMessage> = { type: 'timeout', now: 1, timer: 'status' };

/**
 * Wraps a checker with four freshly started replicas. Each test feeds it steps that violate one invariant.
 */
class CheckerHarness {
  readonly checker = new PbftInvariantChecker(voters, options);
  readonly #states = new Map<string, PbftState>();
  #write = 0;

  constructor() {
    for (const self of voters) {
      this.#states.set(self, pbftReplica.create({ self, run: 'run', voters, options, seed: 1 }));
      this.checkStep(self, { type: 'start', now: 1, disk: emptyDisk });
    }
  }

  state(node: string): PbftState {
    const state = this.#states.get(node);
    if (state === undefined) throw new Error(`unknown node ${node}`);
    return state;
  }

  /** Checks one step, and returns the name of the violated invariant or null. */
  checkStep(node: string, event = tick, effects: readonly Effect<PbftMessage>[] = []): string | null {
    return this.checker.afterStep(node, this.state(node), event, effects)?.invariant ?? null;
  }

  sends(node: string, message: PbftMessage): string | null {
    return this.checkStep(node, tick, [{ type: 'send', to: 'r0', message }]);
  }

  /**
   * Simulates a replica's completed disk write. Returns the name of the invariant that it violates, or null.
   */
  writes(node: string, key: string, value: unknown): string | null {
    this.#write += 1;
    const ops: DiskOp[] = [{ kind: 'set', key, value }];
    const found = this.checkStep(node, tick, [{ type: 'persist', write: this.#write, ops }]);
    return found ?? this.checkStep(node, { type: 'persisted', now: 1, write: this.#write });
  }

  accepts(node: string, batch: Batch, view = 0, sequence = 1): string | null {
    this.state(node).view = Math.max(view, this.state(node).view);
    const message = makePrePrepare(voters[view % 4] ?? '', view, sequence, batch);
    getOrCreateSlot(this.state(node), sequence).accepted = message.prePrepare;
    return this.writes(node, `accepted/${sequence % 8}`, message.prePrepare);
  }

  prepares(node: string, made: PreparedCertificate): string | null {
    getOrCreateSlot(this.state(node), made.prePrepare.body.sequence).prepared = made;
    return this.writes(node, `prepared/${made.prePrepare.body.sequence % 8}`, made);
  }

  /** Makes all replicas accept the batch, and makes `holders` persist its prepared certificate. */
  commits(batch: Batch, ...holders: readonly string[]): string | null {
    for (const node of voters) this.accepts(node, batch);
    let found: string | null = null;
    for (const node of holders)
      found ??= this.prepares(node, makeCertificate('r0', ['r1', 'r2'], makeProposal(0, 1, batch)));
    return found;
  }
}

const both = makeProposal(0, 1, a);

describe('PbftInvariantChecker', () => {
  it('reports no violation when all replicas accept a batch and three persist its certificate', () => {
    expect(new CheckerHarness().commits(a, 'r0', 'r1', 'r2')).toBeNull();
  });

  it('detects two batches that prepare at the same sequence number in one view', () => {
    const harness = new CheckerHarness();
    harness.checker.markByzantine('r0');
    harness.checker.markByzantine('r2');
    harness.accepts('r1', a);
    harness.accepts('r3', b);
    expect(harness.prepares('r1', makeCertificate('r0', ['r1', 'r2'], both))).toBeNull();
    expect(harness.prepares('r3', makeCertificate('r0', ['r2', 'r3'], makeProposal(0, 1, b)))).toBe(
      'one-prepared',
    );
  });

  it.each([
    ['too few prepares', makeCertificate('r0', ['r1'], both)],
    ['a duplicate prepare', makeCertificate('r0', ['r1', 'r1'], both)],
    ['a pre-prepare from a backup', makeCertificate('r3', ['r1', 'r2'], both)],
    [
      'a prepare for another batch',
      {
        ...makeCertificate('r0', ['r1'], both),
        prepares: [makePrepare('r1', both), makePrepare('r2', makeProposal(0, 1, b))],
      },
    ],
  ])('detects a prepared certificate with %s', (_what, made) => {
    const harness = new CheckerHarness();
    for (const node of voters) harness.accepts(node, a);
    expect(harness.prepares('r1', made)).toBe('prepared-needs-quorum');
  });

  it('detects a certificate that contains a PREPARE that its supposed signer never sent', () => {
    const harness = new CheckerHarness();
    for (const node of ['r0', 'r1']) harness.accepts(node, a);
    expect(harness.prepares('r1', makeCertificate('r0', ['r1', 'r2'], both))).toBe('prepared-needs-quorum');
  });

  it('detects a replica that accepts two batches in one view, or a pre-prepare from a backup', () => {
    const harness = new CheckerHarness();
    expect(harness.accepts('r1', a)).toBeNull();
    expect(harness.accepts('r1', b)).toBe('no-contradiction');
    const other = makePrePrepare('r2', 0, 2, a).prePrepare;
    expect(harness.writes('r3', 'accepted/2', other)).toBe('only-primary-proposes');
  });

  it('detects a pre-prepare outside the watermarks, and a low watermark that is not at a checkpoint', () => {
    expect(new CheckerHarness().accepts('r1', a, 0, 9)).toBe('watermarks');
    const harness = new CheckerHarness();
    harness.state('r1').stable = { sequence: 3, digest: 'd', proof: [] };
    expect(harness.checkStep('r1')).toBe('watermarks');
  });

  it('detects a later view that accepts a batch other than the committed one', () => {
    const harness = new CheckerHarness();
    harness.commits(a, 'r0', 'r1', 'r2');
    expect(harness.accepts('r3', a, 1)).toBeNull();
    expect(harness.accepts('r2', b, 1)).toBe('committed-survives');
  });

  it('detects a conflict between two views even if it sees the later view’s batch first', () => {
    const harness = new CheckerHarness();
    harness.commits(a, 'r0', 'r1');
    harness.accepts('r3', b, 1);
    expect(harness.prepares('r2', makeCertificate('r0', ['r1', 'r2'], both))).toBe('committed-survives');
  });

  const newViewWith = (digest: string, ...signers: readonly string[]) => ({
    newView: makeSignedStatement('r1', 'new-view', {
      view: 1,
      viewChanges: [],
      prePrepares: [makeSignedStatement('r1', 'pre-prepare', { view: 1, sequence: 1, digest })],
    }),
    viewChanges: signers.map((signer) =>
      makeViewChange(signer, 1, [makeCertificate('r0', ['r1', 'r2'], both)]),
    ),
  });

  it.each([
    ['too few view changes', newViewWith(both.digest, 'r1', 'r2')],
    ['a batch other than the prepared one', newViewWith(nullRequestDigest, 'r1', 'r2', 'r3')],
    [
      'a missing pre-prepare',
      {
        ...newViewWith(both.digest, 'r1', 'r2', 'r3'),
        newView: makeSignedStatement('r1', 'new-view', { view: 1, viewChanges: [], prePrepares: [] }),
      },
    ],
  ])('detects a NEW-VIEW with %s', (_what, value) => {
    expect(new CheckerHarness().writes('r1', 'newView', value)).toBe('new-view-valid');
    expect(
      new CheckerHarness().writes('r1', 'newView', newViewWith(both.digest, 'r1', 'r2', 'r3')),
    ).toBeNull();
  });

  it('detects a VIEW-CHANGE that omits a persisted certificate', () => {
    const harness = new CheckerHarness();
    harness.commits(a, 'r1');
    harness.state('r1').view = 1;
    harness.writes('r1', 'view', { view: 1, isActive: false });
    expect(harness.sends('r1', { type: 'viewChange', viewChange: makeViewChange('r1', 1) })).toBe(
      'view-change-complete',
    );
    const whole = makeViewChange('r1', 1, [makeCertificate('r0', ['r1', 'r2'], both)]);
    expect(harness.sends('r1', { type: 'viewChange', viewChange: whole })).toBeNull();
  });

  it('detects votes that are sent before they are durable or after leaving the view', () => {
    const harness = new CheckerHarness();
    expect(harness.sends('r1', { type: 'prepare', prepare: makePrepare('r1', both) })).toBe(
      'durable-before-send',
    );
    expect(harness.sends('r1', { type: 'commit', ...both })).toBe('durable-before-send');
    harness.accepts('r1', a);
    expect(harness.sends('r1', { type: 'prepare', prepare: makePrepare('r1', both) })).toBeNull();
    harness.state('r1').isActive = false;
    expect(harness.sends('r1', { type: 'prepare', prepare: makePrepare('r1', both) })).toBe(
      'no-messages-in-old-view',
    );
  });

  it('detects a view number that decreases across a crash', () => {
    const harness = new CheckerHarness();
    harness.state('r1').view = 2;
    harness.writes('r1', 'view', { view: 2, isActive: false });
    harness.checker.afterCrash('r1');
    harness.state('r1').view = 1;
    const disk = { ...emptyDisk, values: { view: { view: 2, isActive: false } } };
    expect(harness.checkStep('r1', { type: 'start', now: 2, disk })).toBe('view-monotonic');
  });

  const executes = (
    harness: CheckerHarness,
    node: string,
    batch: Batch,
    committers: readonly string[],
  ): string | null => {
    const state = harness.state(node);
    const body = makeProposal(0, 1, batch);
    const slot = getOrCreateSlot(state, 1);
    slot.executedProposal = slot.prepared?.prePrepare.body ?? null;
    for (const committer of committers)
      getOrCreateSlot(state, 1).commits[committer] = { view: 0, digest: body.digest };
    state.executing.push({
      sequence: 1,
      requests: batch,
      results: [],
      entries: 1,
    });
    state.lastSubmitted = 1;
    state.submittedIndex = 1;
    return harness.checkStep(node, tick, [
      { type: 'commit', entries: [{ index: 1, epoch: 0, command: null }] },
    ]);
  };

  it('detects execution without a quorum of commits, or with commits that have no certificate', () => {
    const harness = new CheckerHarness();
    harness.commits(a, 'r0', 'r1', 'r2');
    expect(executes(harness, 'r1', a, ['r0', 'r1'])).toBe('commit-needs-quorum');
    const other = new CheckerHarness();
    other.commits(a, 'r0', 'r1');
    expect(executes(other, 'r1', a, ['r0', 'r1', 'r2'])).toBe('commit-needs-quorum');
    const good = new CheckerHarness();
    good.commits(a, 'r0', 'r1', 'r2');
    expect(executes(good, 'r1', a, ['r0', 'r1', 'r2'])).toBeNull();
  });

  it.each([
    ['commit', ['r0', 'r1', 'r2'], null],
    ['commit', ['r0', 'r1', 'r1'], 'learned-needs-proof'],
    ['commitReport', ['r0', 'r1'], null],
    ['commitReport', ['r0', 'r0', 'client'], 'learned-needs-proof'],
  ] as const)(
    'checks a learned batch against the delivered %s messages from %j',
    (type, senders, violated) => {
      const harness = new CheckerHarness();
      const message = type === 'commit' ? { type, ...both } : { type, proposals: [both] };
      for (const from of senders) harness.checkStep('r3', { type: 'deliver', now: 1, from, message });
      const ops = [{ kind: 'set', key: 'learned/1', value: { proposal: both, batch: a } }] as const;
      expect(harness.checkStep('r3', tick, [{ type: 'persist', write: 1, ops }])).toBe(violated);
    },
  );

  it('detects two replicas that execute one sequence number as different log entries', () => {
    const harness = new CheckerHarness();
    harness.commits(a, 'r0', 'r1', 'r2');
    executes(harness, 'r1', a, ['r0', 'r1', 'r2']);
    const state = harness.state('r2');
    getOrCreateSlot(state, 1).executedProposal = both;
    for (const committer of ['r0', 'r1', 'r2'])
      getOrCreateSlot(state, 1).commits[committer] = { view: 0, digest: both.digest };
    state.executing.push({
      sequence: 1,
      requests: a,
      results: [],
      entries: 2,
    });
    state.lastSubmitted = 1;
    state.submittedIndex = 2;
    const entries = [1, 2].map((index) => ({ index, epoch: 0, command: null }));
    expect(harness.checkStep('r2', tick, [{ type: 'commit', entries }])).toBe('agreement');
  });

  it('detects a gap in the log entries passed to the store', () => {
    const harness = new CheckerHarness();
    const entries = [{ index: 2, epoch: 0, command: null }];
    expect(harness.checkStep('r1', tick, [{ type: 'commit', entries }])).toBe('executed-in-order');
  });

  const checkpoint = { sequence: 4, digest: 'd'.repeat(64) };
  const provenBy = (...signers: readonly string[]): StableCheckpoint => ({
    ...checkpoint,
    proof: signers.map((signer) => makeSignedStatement(signer, 'checkpoint', checkpoint)),
  });

  it('detects a stable checkpoint or a transferred state that too few replicas have signed', () => {
    const harness = new CheckerHarness();
    expect(harness.writes('r1', 'stable', provenBy('r1', 'r2', 'r2'))).toBe('stable-needs-quorum');
    expect(harness.writes('r1', 'stable', provenBy('r1', 'r2', 'r3'))).toBeNull();
    const meta = { sequence: 4, index: 4, sessions: [], newest: [] };
    const install = { type: 'installSnapshot', index: 4, meta, ops: [] } as const;
    harness.state('r3').installing = { checkpoint: provenBy('r1', 'r1'), meta };
    expect(harness.checkStep('r3', tick, [install])).toBe('stable-needs-quorum');
    harness.state('r3').installing = { checkpoint: provenBy('r1', 'r2'), meta };
    expect(harness.checkStep('r3', tick, [install])).toBeNull();
  });

  it('detects a CHECKPOINT sent before its snapshot is durable, and one that differs between replicas', () => {
    const harness = new CheckerHarness();
    const states = (node: string, digest: string): string | null =>
      harness.sends(node, {
        type: 'checkpoint',
        checkpoints: [makeSignedStatement(node, 'checkpoint', { ...checkpoint, digest })],
      });
    expect(states('r1', checkpoint.digest)).toBe('durable-before-send');
    const meta = { sequence: 4, index: 4, sessions: [], newest: [] };
    for (const node of ['r1', 'r2']) {
      harness.checkStep(node, tick, [{ type: 'takeSnapshot', index: 4, meta, ops: [] }]);
      harness.checkStep(node, { type: 'snapshotTaken', now: 1, index: 4, digest: 'x' });
    }
    expect(states('r1', checkpoint.digest)).toBeNull();
    expect(states('r2', 'e'.repeat(64))).toBe('equal-checkpoints');
  });

  it('ignores Byzantine replicas', () => {
    const harness = new CheckerHarness();
    harness.checker.markByzantine('r3');
    harness.state('r3').stable = { ...initialCheckpoint, sequence: 3 };
    expect(harness.checkStep('r3')).toBeNull();
    expect(harness.accepts('r3', b)).toBeNull();
  });

  it('detects a replica that is still behind a stable checkpoint at the end of a simulation', () => {
    const harness = new CheckerHarness();
    expect(harness.checker.atQuiescence(voters)).toBeNull();
    harness.state('r0').stable = { sequence: 4, digest: 'a'.repeat(64), proof: [] };
    harness.state('r0').executed = 4;
    harness.checkStep('r0');
    expect(harness.checker.atQuiescence(['r0', 'r2'])).toMatchObject({ invariant: 'catches-up', node: 'r2' });
    expect(harness.checker.atQuiescence(['r0'])).toBeNull();
    harness.checker.markByzantine('r2');
    expect(harness.checker.atQuiescence(['r0', 'r2'])).toBeNull();
  });
});
