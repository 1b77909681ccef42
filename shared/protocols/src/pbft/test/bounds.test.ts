import { describe, expect, it } from 'vitest';
import { computeBatchDigest } from '../digests.js';
import { createStatusMessage } from '../extensions/status.js';
import type { Batch, PbftMessage } from '../messages.js';
import {
  makeCertificate,
  makeNewView,
  makePrePrepare,
  makePrepare,
  makeProposal,
  makeRequest,
  makeViewChange,
  PbftCluster,
} from './index.js';

const [a, b] = [makeRequest('a', 1), makeRequest('b', 1)];

/**
 * Creates a group in which only r1 is correct. The test sends all messages in the names of the other
 * replicas.
 */
function backup(given: ConstructorParameters<typeof PbftCluster>[1] = {}): PbftCluster {
  const group = new PbftCluster(4, given);
  group.markByzantine('r0', 'r2', 'r3');
  return group;
}

/**
 * Creates a test group in which replica `r2` has entered view 1. The view's Byzantine primary has proposed a
 * batch at each of `sequences` in its NEW-VIEW.
 */
const entered = (sequences: readonly number[]): PbftCluster => {
  const group = new PbftCluster(4, { checkpointInterval: 16, window: 64 });
  group.markByzantine('r1');
  const certificates = sequences.map((sequence) =>
    makeCertificate('r0', ['r2', 'r3'], makeProposal(0, sequence, [a])),
  );
  const viewChanges = group.forwardViewChanges(certificates);
  group.sendFrom('r1', makeNewView('r1', 1, viewChanges), 'r2');
  return group;
};

it('a backup replaces a silent primary on time even while a client keeps sending newer requests', () => {
  const group = new PbftCluster(4, { viewTimeoutMs: 10_000 });
  group.crash('r0');
  for (let second = 0; second < 11; second++) {
    group.sendRequest('client', 'r1', 'r2', 'r3');
    group.advanceTime(1_000);
  }
  expect(['r1', 'r2', 'r3'].map((id) => [group.state(id).view, group.state(id).waiting.length])).toEqual([
    [1, 0],
    [1, 0],
    [1, 0],
  ]);
});

describe('batching', () => {
  it('limits the bytes in a batch, and sends a larger request in a batch of its own', () => {
    const group = new PbftCluster(4, {
      requestsPerBatchMax: 64,
      bytesPerBatchMax: 1_024,
      pipelineMax: 1,
    });
    const sizes = [1, 1_024, 1, 1_023, 1, 2_000, 1];
    sizes.forEach((size, i) => {
      group.sendFrom(`c${i}`, { type: 'request', request: makeRequest(`c${i}`, 1, 'x'.repeat(size)) }, 'r0');
    });
    const sent: number[] = [];
    group.onStep = (_id, _event, effects) => {
      for (const effect of effects)
        if (effect.type === 'send' && effect.to === 'r1' && effect.message.type === 'prePrepare')
          sent.push(effect.message.batch.length);
    };
    group.advanceTime(1_000);
    // The first request was proposed alone, before the others arrived.
    expect(sent).toEqual([1, 2, 1, 1, 1]);
  });

  it('ignores a batch that does not match an accepted digest', () => {
    const group = backup();
    const lacking = { ...makePrePrepare('r0', 0, 1, [a]), batch: [b] };
    group.sendFrom('r0', lacking, 'r1');
    expect(group.nodesThatNoted('wrong-digest')).toEqual(['r1']);
    group.sendFrom('r3', { type: 'batch', batch: [a] }, 'r1');
    expect(group.state('r1').slots[1]).toBeUndefined();
  });
});

describe('a missing batch referenced by a NEW-VIEW', () => {
  it('is accepted from a retransmitted PRE-PREPARE only if the digest matches', () => {
    const group = new PbftCluster();
    group.markByzantine('r1');
    const prepared = makeCertificate('r0', ['r2', 'r3'], makeProposal(0, 1, [a]));
    const viewChanges = group.forwardViewChanges([prepared]);
    group.sendFrom('r1', makeNewView('r1', 1, viewChanges), 'r2');
    expect(group.notes.filter(({ code }) => code === 'batch-missing')).toEqual([
      { node: 'r2', code: 'batch-missing', data: { view: 1, sequence: 1 } },
    ]);
    // The view may time out before the next status tick.
    const asked = group.inFlightOfType('status').filter(({ from }) => from === 'r2');
    const missing = [computeBatchDigest([a])];
    expect(asked.map(({ to, message }) => [to, message])).toMatchObject(
      ['r0', 'r1', 'r3'].map((to) => [to, { missing, phases: [0] }]),
    );
    const again = makePrePrepare('r1', 1, 1, [a]);
    group.sendFrom('r3', { ...again, batch: [b] }, 'r2');
    expect(group.state('r2').slots[1]?.batch).toBeNull();
    group.sendFrom('r3', again, 'r2');
    expect(group.state('r2').slots[1]?.batch).toEqual([a]);
  });

  it('is no longer requested after the replica leaves the view', () => {
    const group = entered([1, 2]);
    expect(createStatusMessage(group.state('r2'))).toMatchObject({
      missing: [computeBatchDigest([a])],
    });
    for (const signer of ['r0', 'r1'])
      group.sendFrom('r1', { type: 'viewChange', viewChange: makeViewChange(signer, 3) }, 'r2');
    expect(createStatusMessage(group.state('r2'))).toMatchObject({ view: 3, isActive: false, missing: [] });
  });
});

describe('a batch that a NEW-VIEW assigns to many sequence numbers', () => {
  it('is written to disk for at most sixteen of them in one write', () => {
    const group = entered(Array.from({ length: 20 }, (_, i) => i + 1));
    const filled = (): number =>
      Object.values(group.state('r2').slots).filter(({ batch }) => batch !== null).length;
    const counts = [0, 1, 2].map(() => {
      group.sendFrom('r3', { type: 'batch', batch: [a] }, 'r2');
      return filled();
    });
    expect(counts).toEqual([16, 20, 20]);
  });
});

describe('a replica that receives messages from other views', () => {
  const body = makeProposal(0, 1, [a]);
  it('does not replace a stored PREPARE or COMMIT with one from an older view', () => {
    const group = backup();
    for (const view of [2, 1, 0]) {
      group.sendFrom('r3', { type: 'prepare', prepare: makePrepare('r3', { ...body, view }) }, 'r1');
      group.sendFrom('r3', { type: 'commit', ...body, view }, 'r1');
    }
    const slot = group.state('r1').slots[1];
    expect([slot?.prepares['r3']?.body.view, slot?.commits['r3']?.view]).toEqual([2, 2]);
  });

  it.each<[string, string, PbftMessage]>([
    ['a commit from a non-replica', 'x', { type: 'commit', ...body }],
    ['a commit in the receiver’s own name', 'r1', { type: 'commit', ...body }],
    ['a prepare in the receiver’s own name', 'r3', { type: 'prepare', prepare: makePrepare('r1', body) }],
    ['a prepare from a non-replica', 'r3', { type: 'prepare', prepare: makePrepare('x', body) }],
    ['a prepare from the primary', 'r3', { type: 'prepare', prepare: makePrepare('r0', body) }],
    ['a commit above the high watermark', 'r3', { type: 'commit', ...body, sequence: 9 }],
    [
      'a prepare above the high watermark',
      'r3',
      { type: 'prepare', prepare: makePrepare('r3', { ...body, sequence: 9 }) },
    ],
  ])('ignores %s', (_what, from, message) => {
    const group = backup();
    group.sendFrom(from, message, 'r1');
    expect(group.state('r1').slots).toEqual({});
  });

  it('ignores a PREPARE from an earlier view', () => {
    const group = new PbftCluster();
    group.sendRequest('client', ...group.ids);
    for (const id of ['r1', 'r2', 'r3']) group.fire(id, 'view');
    group.settle();
    expect(group.state('r2')).toMatchObject({ view: 1, isActive: true });
    group.sendFrom('r3', { type: 'prepare', prepare: makePrepare('r3', { ...body, sequence: 2 }) }, 'r2');
    expect(Object.keys(group.state('r2').slots)).toEqual(['1']);
  });

  it('replaces a replica’s PREPARE with its later one for another batch, and ignores a duplicate', () => {
    const group = backup();
    const sendPrepare = (batch: Batch): unknown => {
      group.sendFrom('r3', { type: 'prepare', prepare: makePrepare('r3', makeProposal(0, 1, batch)) }, 'r1');
      return group.state('r1').slots[1]?.prepares['r3'];
    };
    const first = sendPrepare([a]);
    expect(sendPrepare([a])).toBe(first);
    expect(sendPrepare([b])).toEqual(makePrepare('r3', makeProposal(0, 1, [b])));
  });

  it('buffers at most eight pre-prepares that arrive early for the next view', () => {
    const group = backup({ checkpointInterval: 16, window: 64 });
    const early = () =>
      group.state('r1').early.map(
        ({
          prePrepare: {
            body: { view, sequence },
          },
        }) => `${view}/${sequence}`,
      );
    // r1 is itself the primary of view 1, and later views may never start.
    group.sendFrom('r3', makePrePrepare('r2', 2, 1, [a]), 'r1');
    group.sendFrom('r3', makePrePrepare('r1', 1, 1, [a]), 'r1');
    expect(early()).toEqual([]);
    const other = new PbftCluster(4, { checkpointInterval: 16, window: 64 });
    other.markByzantine('r1');
    for (let sequence = 1; sequence <= 10; sequence++)
      other.sendFrom('r1', makePrePrepare('r1', 1, sequence, [a]), 'r2');
    other.sendFrom('r1', makePrePrepare('r1', 1, 5, [b]), 'r2');
    expect(
      other.state('r2').early.map(
        ({
          prePrepare: {
            body: { sequence },
          },
        }) => sequence,
      ),
    ).toEqual([3, 4, 6, 7, 8, 9, 10, 5]);
    // The replica leaves view 1 before it has started.
    for (const signer of ['r0', 'r1'])
      other.sendFrom('r1', { type: 'viewChange', viewChange: makeViewChange(signer, 3) }, 'r2');
    expect(other.state('r2')).toMatchObject({ view: 3, isActive: false });
    other.sendFrom('r3', makePrePrepare('r3', 3, 1, [a]), 'r2');
    expect(other.state('r2').early).toHaveLength(1);
  });
});

describe('a slot (a replica’s state for one sequence number)', () => {
  it('keeps its prepared batch when it evicts others to stay within five stored batches', () => {
    const group = new PbftCluster(4);
    group.markByzantine('r0', 'r1', 'r3');
    const state = group.state('r2');
    const batches = Array.from({ length: 9 }, (_, i) => [makeRequest('c', i + 1)]);
    const digests = batches.map(computeBatchDigest);
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, batches[0] ?? []), 'r2');
    group.flush('r2');
    for (const from of ['r1', 'r3'])
      group.sendFrom(
        from,
        { type: 'prepare', prepare: makePrepare(from, makeProposal(0, 1, batches[0] ?? [])) },
        'r2',
      );
    expect(state.slots[1]?.prepared).not.toBeNull();
    // Later views accept other batches in this slot, and none of them prepares. r2 is the primary of some of
    // those views.
    const accepts = (view: number, batch: Batch): void => {
      state.view = view;
      const primary = group.ids[view % 4] ?? '';
      if (primary !== 'r2') group.sendFrom(primary, makePrePrepare(primary, view, 1, batch), 'r2');
    };
    const kept = (): readonly number[] =>
      (state.slots[1]?.storedBatches ?? []).map(({ digest }) => digests.indexOf(digest));
    batches.slice(0, 8).forEach((batch, view) => {
      if (view > 0) accepts(view, batch);
    });
    expect(kept()).toEqual([0, 3, 4, 5, 7]);
    expect(new Set(state.slots[1]?.storedBatches.map(({ place }) => place))).toEqual(
      new Set([0, 1, 2, 3, 4]),
    );
    // A batch that is accepted again becomes the newest, and the null request is not stored.
    accepts(8, batches[3] ?? []);
    accepts(9, batches[8] ?? []);
    accepts(11, []);
    expect(kept()).toEqual([0, 5, 7, 3, 8]);
  });
});
