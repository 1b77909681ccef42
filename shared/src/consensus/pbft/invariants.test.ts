import { describe, expect, it } from 'vitest';
import { type DiskOp, type Effect, emptyDisk, type ProcessEvent } from '../../core/index.js';
import { nullDigest } from './digests.js';
import { PbftChecker } from './invariants.js';
import type { Batch, PbftMessage, PreparedCertificate, StableCheckpoint } from './messages.js';
import { parseOptions } from './options.js';
import { pbftReplica } from './replica.js';
import { slotAt } from './slots.js';
import { nothingStable, type PbftState } from './state.js';
import { certificate, prePrepare, prepare, proposal, request, signed, viewChange } from './testing/index.js';

const voters = ['r0', 'r1', 'r2', 'r3'];
const options = parseOptions({ checkpointInterval: 4, window: 8 });
const a: Batch = [request('a', 1)];
const b: Batch = [request('b', 1)];
const tick: ProcessEvent<PbftMessage> = { type: 'timeout', now: 1, timer: 'status' };

/**
 * Wraps a checker with four freshly started replicas. Each test feeds it steps that violate one invariant.
 */
class Watched {
  readonly checker = new PbftChecker(voters, options);
  readonly #states = new Map<string, PbftState>();
  #write = 0;

  constructor() {
    for (const self of voters) {
      this.#states.set(self, pbftReplica.create({ self, run: 'run', voters, options, seed: 1 }));
      this.see(self, { type: 'start', now: 1, disk: emptyDisk });
    }
  }

  state(node: string): PbftState {
    const state = this.#states.get(node);
    if (state === undefined) throw new Error(`unknown node ${node}`);
    return state;
  }

  /** Checks one step, and returns the name of the violated invariant or null. */
  see(node: string, event = tick, effects: readonly Effect<PbftMessage>[] = []): string | null {
    return this.checker.afterStep(node, this.state(node), event, effects)?.rule ?? null;
  }

  says(node: string, message: PbftMessage): string | null {
    return this.see(node, tick, [{ type: 'send', to: 'r0', message }]);
  }

  /** Writes a value and completes the write. */
  writes(node: string, key: string, value: unknown): string | null {
    this.#write += 1;
    const ops: DiskOp[] = [{ kind: 'set', key, value }];
    const found = this.see(node, tick, [{ type: 'persist', write: this.#write, ops }]);
    return found ?? this.see(node, { type: 'persisted', now: 1, write: this.#write });
  }

  accepts(node: string, batch: Batch, view = 0, sequence = 1): string | null {
    this.state(node).view = Math.max(view, this.state(node).view);
    const message = prePrepare(voters[view % 4] ?? '', view, sequence, batch);
    slotAt(this.state(node), sequence).accepted = message.prePrepare;
    return this.writes(node, `accepted/${sequence % 8}`, message.prePrepare);
  }

  prepares(node: string, made: PreparedCertificate): string | null {
    slotAt(this.state(node), made.prePrepare.body.sequence).prepared = made;
    return this.writes(node, `prepared/${made.prePrepare.body.sequence % 8}`, made);
  }

  /** Makes all replicas accept the batch, and makes `holders` persist its prepared certificate. */
  commits(batch: Batch, ...holders: readonly string[]): string | null {
    for (const node of voters) this.accepts(node, batch);
    let found: string | null = null;
    for (const node of holders)
      found ??= this.prepares(node, certificate('r0', ['r1', 'r2'], proposal(0, 1, batch)));
    return found;
  }
}

const both = proposal(0, 1, a);

describe('PbftChecker', () => {
  it('reports no violation when all replicas accept a batch and three persist its certificate', () => {
    expect(new Watched().commits(a, 'r0', 'r1', 'r2')).toBeNull();
  });

  it('detects two batches that prepare at the same sequence number in one view', () => {
    const watched = new Watched();
    watched.checker.lies('r0');
    watched.checker.lies('r2');
    watched.accepts('r1', a);
    watched.accepts('r3', b);
    expect(watched.prepares('r1', certificate('r0', ['r1', 'r2'], both))).toBeNull();
    expect(watched.prepares('r3', certificate('r0', ['r2', 'r3'], proposal(0, 1, b)))).toBe('one-prepared');
  });

  it.each([
    ['too few prepares', certificate('r0', ['r1'], both)],
    ['a duplicate prepare', certificate('r0', ['r1', 'r1'], both)],
    ['a pre-prepare from a backup', certificate('r3', ['r1', 'r2'], both)],
    [
      'a prepare for another batch',
      {
        ...certificate('r0', ['r1'], both),
        prepares: [prepare('r1', both), prepare('r2', proposal(0, 1, b))],
      },
    ],
  ])('detects a prepared certificate with %s', (_what, made) => {
    const watched = new Watched();
    for (const node of voters) watched.accepts(node, a);
    expect(watched.prepares('r1', made)).toBe('prepared-needs-quorum');
  });

  it('detects a certificate with a prepare that its signer never made', () => {
    const watched = new Watched();
    for (const node of ['r0', 'r1']) watched.accepts(node, a);
    expect(watched.prepares('r1', certificate('r0', ['r1', 'r2'], both))).toBe('prepared-needs-quorum');
  });

  it('detects a replica that accepts two batches in one view, or a pre-prepare from a backup', () => {
    const watched = new Watched();
    expect(watched.accepts('r1', a)).toBeNull();
    expect(watched.accepts('r1', b)).toBe('no-contradiction');
    const other = prePrepare('r2', 0, 2, a).prePrepare;
    expect(watched.writes('r3', 'accepted/2', other)).toBe('primary-alone-proposes');
  });

  it('detects a pre-prepare outside the watermarks and a misaligned low watermark', () => {
    expect(new Watched().accepts('r1', a, 0, 9)).toBe('watermarks');
    const watched = new Watched();
    watched.state('r1').stable = { sequence: 3, digest: 'd', proof: [] };
    expect(watched.see('r1')).toBe('watermarks');
  });

  it('detects a later view that accepts a batch other than the committed one', () => {
    const watched = new Watched();
    watched.commits(a, 'r0', 'r1', 'r2');
    expect(watched.accepts('r3', a, 1)).toBeNull();
    expect(watched.accepts('r2', b, 1)).toBe('committed-survives');
  });

  it('detects a conflict with a committed batch even if the later view accepted its batch first', () => {
    const watched = new Watched();
    watched.commits(a, 'r0', 'r1');
    watched.accepts('r3', b, 1);
    expect(watched.prepares('r2', certificate('r0', ['r1', 'r2'], both))).toBe('committed-survives');
  });

  const begun = (digest: string, ...signers: readonly string[]) => ({
    newView: signed('r1', 'new-view', {
      view: 1,
      viewChanges: [],
      prePrepares: [signed('r1', 'pre-prepare', { view: 1, sequence: 1, digest })],
    }),
    viewChanges: signers.map((signer) => viewChange(signer, 1, [certificate('r0', ['r1', 'r2'], both)])),
  });

  it.each([
    ['too few view changes', begun(both.digest, 'r1', 'r2')],
    ['a batch other than the prepared one', begun(nullDigest, 'r1', 'r2', 'r3')],
    [
      'a missing pre-prepare',
      {
        ...begun(both.digest, 'r1', 'r2', 'r3'),
        newView: signed('r1', 'new-view', { view: 1, viewChanges: [], prePrepares: [] }),
      },
    ],
  ])('detects a NEW-VIEW with %s', (_what, value) => {
    expect(new Watched().writes('r1', 'newView', value)).toBe('new-view-as-demanded');
    expect(new Watched().writes('r1', 'newView', begun(both.digest, 'r1', 'r2', 'r3'))).toBeNull();
  });

  it('detects a VIEW-CHANGE that omits a persisted certificate', () => {
    const watched = new Watched();
    watched.commits(a, 'r1');
    watched.state('r1').view = 1;
    watched.writes('r1', 'view', { view: 1, isActive: false });
    expect(watched.says('r1', { type: 'viewChange', viewChange: viewChange('r1', 1) })).toBe(
      'view-change-tells-all',
    );
    const whole = viewChange('r1', 1, [certificate('r0', ['r1', 'r2'], both)]);
    expect(watched.says('r1', { type: 'viewChange', viewChange: whole })).toBeNull();
  });

  it('detects votes that are sent before they are durable or after leaving the view', () => {
    const watched = new Watched();
    expect(watched.says('r1', { type: 'prepare', prepare: prepare('r1', both) })).toBe('promise-needs-disk');
    expect(watched.says('r1', { type: 'commit', ...both })).toBe('promise-needs-disk');
    watched.accepts('r1', a);
    expect(watched.says('r1', { type: 'prepare', prepare: prepare('r1', both) })).toBeNull();
    watched.state('r1').isActive = false;
    expect(watched.says('r1', { type: 'prepare', prepare: prepare('r1', both) })).toBe('left-view');
  });

  it('detects a view number that decreases across a crash', () => {
    const watched = new Watched();
    watched.state('r1').view = 2;
    watched.writes('r1', 'view', { view: 2, isActive: false });
    watched.checker.afterCrash('r1');
    watched.state('r1').view = 1;
    const disk = { ...emptyDisk, values: { view: { view: 2, isActive: false } } };
    expect(watched.see('r1', { type: 'start', now: 2, disk })).toBe('view-never-back');
  });

  const executes = (
    watched: Watched,
    node: string,
    batch: Batch,
    voices: readonly string[],
  ): string | null => {
    const state = watched.state(node);
    const body = proposal(0, 1, batch);
    for (const voice of voices) slotAt(state, 1).commits[voice] = { view: 0, digest: body.digest };
    state.executing.push({
      sequence: 1,
      requests: batch,
      results: [],
      entries: 1,
      isAnswered: false,
    });
    state.handed = 1;
    state.handedIndex = 1;
    return watched.see(node, tick, [{ type: 'commit', entries: [{ index: 1, reign: 0, command: null }] }]);
  };

  it('detects execution without a quorum of commits, or with commits that have no certificate', () => {
    const watched = new Watched();
    watched.commits(a, 'r0', 'r1', 'r2');
    expect(executes(watched, 'r1', a, ['r0', 'r1'])).toBe('commit-needs-quorum');
    const other = new Watched();
    other.commits(a, 'r0', 'r1');
    expect(executes(other, 'r1', a, ['r0', 'r1', 'r2'])).toBe('commit-needs-quorum');
    const good = new Watched();
    good.commits(a, 'r0', 'r1', 'r2');
    expect(executes(good, 'r1', a, ['r0', 'r1', 'r2'])).toBeNull();
  });

  it('detects two replicas that execute one sequence number as different log entries', () => {
    const watched = new Watched();
    watched.commits(a, 'r0', 'r1', 'r2');
    executes(watched, 'r1', a, ['r0', 'r1', 'r2']);
    const state = watched.state('r2');
    for (const voice of ['r0', 'r1', 'r2'])
      slotAt(state, 1).commits[voice] = { view: 0, digest: both.digest };
    state.executing.push({
      sequence: 1,
      requests: a,
      results: [],
      entries: 2,
      isAnswered: false,
    });
    state.handed = 1;
    state.handedIndex = 2;
    const entries = [1, 2].map((index) => ({ index, reign: 0, command: null }));
    expect(watched.see('r2', tick, [{ type: 'commit', entries }])).toBe('agreement');
  });

  it('detects a gap in the log entries passed to the store', () => {
    const watched = new Watched();
    const entries = [{ index: 2, reign: 0, command: null }];
    expect(watched.see('r1', tick, [{ type: 'commit', entries }])).toBe('executed-in-order');
  });

  it('detects tentative execution without a durable certificate', () => {
    const watched = new Watched();
    watched.commits(a, 'r0');
    const state = watched.state('r1');
    state.tentative = {
      sequence: 1,
      view: 0,
      digest: both.digest,
      requests: a,
      results: [],
      entries: 1,
      isAnswered: false,
    };
    const entries = [{ index: 1, reign: 0, command: null }];
    const execute = { type: 'commit', entries, isTentative: true } as const;
    expect(watched.see('r1', tick, [execute])).toBe('tentative-needs-certificate');
    watched.prepares('r1', certificate('r0', ['r1', 'r2'], both));
    expect(watched.see('r1', tick, [execute])).toBeNull();
  });

  const checkpoint = { sequence: 4, digest: 'd'.repeat(64) };
  const provenBy = (...signers: readonly string[]): StableCheckpoint => ({
    ...checkpoint,
    proof: signers.map((signer) => signed(signer, 'checkpoint', checkpoint)),
  });

  it('detects a stable checkpoint or an installed state with too few signatures', () => {
    const watched = new Watched();
    expect(watched.writes('r1', 'stable', provenBy('r1', 'r2', 'r2'))).toBe('stable-needs-quorum');
    expect(watched.writes('r1', 'stable', provenBy('r1', 'r2', 'r3'))).toBeNull();
    const meta = { sequence: 4, index: 4, sessions: [], newest: [] };
    const install = { type: 'installSnapshot', index: 4, meta, ops: [] } as const;
    watched.state('r3').installing = { checkpoint: provenBy('r1', 'r1'), meta };
    expect(watched.see('r3', tick, [install])).toBe('stable-needs-quorum');
    watched.state('r3').installing = { checkpoint: provenBy('r1', 'r2'), meta };
    expect(watched.see('r3', tick, [install])).toBeNull();
  });

  it('detects a CHECKPOINT sent before its snapshot is durable, and one that differs between replicas', () => {
    const watched = new Watched();
    const states = (node: string, digest: string): string | null =>
      watched.says(node, {
        type: 'checkpoint',
        checkpoints: [signed(node, 'checkpoint', { ...checkpoint, digest })],
      });
    expect(states('r1', checkpoint.digest)).toBe('promise-needs-disk');
    const meta = { sequence: 4, index: 4, sessions: [], newest: [] };
    for (const node of ['r1', 'r2']) {
      watched.see(node, tick, [{ type: 'takeSnapshot', index: 4, meta, ops: [] }]);
      watched.see(node, { type: 'snapshotTaken', now: 1, index: 4, digest: 'x' });
    }
    expect(states('r1', checkpoint.digest)).toBeNull();
    expect(states('r2', 'e'.repeat(64))).toBe('equal-checkpoints');
  });

  it('ignores Byzantine replicas', () => {
    const watched = new Watched();
    watched.checker.lies('r3');
    watched.state('r3').stable = { ...nothingStable, sequence: 3 };
    expect(watched.see('r3')).toBeNull();
    expect(watched.accepts('r3', b)).toBeNull();
  });

  it('detects a replica that is still behind a stable checkpoint at quiescence', () => {
    const watched = new Watched();
    expect(watched.checker.atQuiescence(voters)).toBeNull();
    watched.state('r0').stable = { sequence: 4, digest: 'a'.repeat(64), proof: [] };
    watched.state('r0').executed = 4;
    watched.see('r0');
    expect(watched.checker.atQuiescence(['r0', 'r2'])).toMatchObject({ rule: 'catches-up', node: 'r2' });
    expect(watched.checker.atQuiescence(['r0'])).toBeNull();
    watched.checker.lies('r2');
    expect(watched.checker.atQuiescence(['r0', 'r2'])).toBeNull();
  });
});
