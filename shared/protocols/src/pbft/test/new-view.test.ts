import { describe, expect, it } from 'vitest';
import { nullRequestDigest } from '../digests.js';
import type { PbftMessage, SignedViewChange } from '../messages.js';
import { computeNewViewContents } from '../new-view.js';
import {
  type InFlightPbftMessage,
  makeCertificate,
  makeNewView,
  makePrePrepare,
  makeProposal,
  makeRequest,
  makeViewChange,
  PbftCluster,
} from './index.js';

const backups = ['r1', 'r2', 'r3'];
const isOf =
  (...types: readonly PbftMessage['type'][]) =>
  ({ message }: InFlightPbftMessage): boolean =>
    types.includes(message.type);

describe('a replica that sends or receives a NEW-VIEW', () => {
  const a = [makeRequest('a', 1)];
  const b = [makeRequest('b', 1)];
  const prepared = makeCertificate('r0', ['r2', 'r3'], makeProposal(0, 1, a));

  it('re-proposes the batch that prepared in the highest view, and the null request for gaps', () => {
    const later = makeCertificate('r1', ['r2', 'r3'], makeProposal(1, 3, b));
    const earlier = makeCertificate('r0', ['r2', 'r3'], makeProposal(0, 3, a));
    const viewChanges = [
      makeViewChange('r0', 2, [earlier]),
      makeViewChange('r1', 2, [prepared]),
      makeViewChange('r3', 2, [later]),
    ];
    // The order of the view changes does not matter.
    for (const ordering of [viewChanges, viewChanges.toReversed()])
      expect(computeNewViewContents(2, ordering).proposals).toEqual([
        makeProposal(2, 1, a),
        { view: 2, sequence: 2, digest: nullRequestDigest },
        makeProposal(2, 3, b),
      ]);
  });

  /**
   * Creates a group in which r1, the primary of view 1, is Byzantine, and r2 has received a quorum of view
   * changes.
   */
  const withByzantinePrimary = (): { group: PbftCluster; viewChanges: readonly SignedViewChange[] } => {
    const group = new PbftCluster();
    group.markByzantine('r1');
    const viewChanges = group.forwardViewChanges([prepared]);
    return { group, viewChanges };
  };

  it('enters the new view when the NEW-VIEW is consistent with the VIEW-CHANGE messages that it references', () => {
    const { group, viewChanges } = withByzantinePrimary();
    group.sendFrom('r1', makeNewView('r1', 1, viewChanges), 'r2');
    expect([group.state('r2').view, group.state('r2').isActive]).toEqual([1, true]);
  });

  it('persists a previously accepted batch again in the new view before counting its own vote', () => {
    const group = new PbftCluster();
    group.markByzantine('r1');
    const { prePrepare } = prepared;
    group.sendFrom('r0', { type: 'prePrepare', prePrepare, batch: a }, 'r2');
    const viewChanges = group.forwardViewChanges([prepared]);
    group.sendFrom('r1', makeNewView('r1', 1, viewChanges), 'r2');
    const isDurable = (): unknown => group.state('r2').slots[1]?.isAcceptedDurable;
    expect(group.state('r2').slots[1]?.batch).toEqual(a);
    group.step('r2', { type: 'persisted', write: 1 });
    expect(isDurable()).toBe(false);
    group.flush('r2');
    expect(isDurable()).toBe(true);
  });

  it.each([
    ['drops a prepared request', []],
    ['replaces the prepared batch with another', [makeProposal(1, 1, b)]],
    [
      'replaces the prepared batch with the null request',
      [{ view: 1, sequence: 1, digest: nullRequestDigest }],
    ],
    ['has an extra pre-prepare', [makeProposal(1, 1, a), makeProposal(1, 2, b)]],
    ['has a pre-prepare for another view', [makeProposal(2, 1, a)]],
    ['moves the prepared batch to another sequence number', [makeProposal(1, 2, a)]],
  ])('rejects a NEW-VIEW that %s, and moves to the next view', (_what, proposals) => {
    const { group, viewChanges } = withByzantinePrimary();
    group.sendFrom('r1', makeNewView('r1', 1, viewChanges, proposals), 'r2');
    expect(group.notes).toContainEqual({
      node: 'r2',
      code: 'new-view-refused',
      data: { view: 1, from: 'r1' },
    });
    expect([group.state('r2').view, group.state('r2').isActive]).toEqual([2, false]);
  });

  it('accepts a NEW-VIEW only after receiving the whole quorum of VIEW-CHANGE messages that it references', () => {
    const { group, viewChanges } = withByzantinePrimary();
    group.sendFrom('r1', makeNewView('r1', 1, viewChanges.slice(0, 2)), 'r2');
    expect(group.nodesThatNoted('new-view-refused')).toEqual(['r2']);
    const other = withByzantinePrimary();
    other.group.sendFrom(
      'r1',
      makeNewView('r1', 1, [...other.viewChanges.slice(0, 2), makeViewChange('r2', 1, [prepared])]),
      'r2',
    );
    expect(other.group.notes).toContainEqual({
      node: 'r2',
      code: 'new-view-incomplete',
      data: { view: 1, from: 'r1' },
    });
    expect(other.group.state('r2').isActive).toBe(false);
  });

  it('ignores a NEW-VIEW that is not signed by the view’s primary', () => {
    const { group, viewChanges } = withByzantinePrimary();
    group.sendFrom('r3', makeNewView('r3', 1, viewChanges), 'r2');
    expect(group.state('r2').isActive).toBe(false);
  });

  it('persists the NEW-VIEW before sending it, and keeps the same one after a restart', () => {
    const group = new PbftCluster();
    group.failFirstPrimary();
    for (let i = 0; i < 10 && !group.state('r1').isActive; i++) {
      for (const id of ['r2', 'r3']) group.flush(id);
      for (const flight of group.inFlight.splice(0)) if (flight.to === 'r1') group.deliver(flight);
    }
    expect(group.state('r1').isActive).toBe(true);
    expect(group.inFlightOfType('newView')).toEqual([]);
    group.flush('r1');
    const [sent] = group.inFlightOfType('newView');
    expect(sent?.to).toBe('r0');
    group.crash('r1');
    group.inFlight.length = 0;
    group.restart('r1');
    expect(group.state('r1').newViewRecord?.newView).toEqual(
      sent?.message.type === 'newView' ? sent.message.newView : null,
    );
    group.advanceTime(3_000);
    expect(backups.map((id) => group.state(id).isActive)).toEqual([true, true, true]);
  });

  it('sends PREPARE for an unknown batch only after a batch with the right digest arrives', () => {
    const { group, viewChanges } = withByzantinePrimary();
    group.sendFrom('r1', makeNewView('r1', 1, viewChanges), 'r2');
    group.flush('r2');
    expect(group.inFlightOfType('prepare')).toEqual([]);
    group.sendFrom('r3', { type: 'batch', batch: b }, 'r2');
    group.flush('r2');
    expect(group.inFlightOfType('prepare')).toEqual([]);
    group.sendFrom('r3', { type: 'batch', batch: a }, 'r2');
    group.flush('r2');
    expect(group.inFlight.filter(isOf('prepare')).map(({ from }) => from)).toEqual(['r2', 'r2', 'r2']);
  });

  it('rejects a NEW-VIEW with a duplicate view change or with pre-prepares signed by another replica', () => {
    const { group, viewChanges } = withByzantinePrimary();
    group.sendFrom('r1', makeNewView('r1', 1, [...viewChanges, ...viewChanges.slice(0, 1)]), 'r2');
    expect(group.nodesThatNoted('new-view-refused')).toEqual(['r2']);
    const other = withByzantinePrimary();
    const sent = makeNewView('r1', 1, other.viewChanges);
    if (sent.type !== 'newView') throw new Error('expected a newView message');
    const prePrepares = sent.newView.body.prePrepares.map((each) => ({ ...each, signer: 'r3' }));
    const changed = { ...sent.newView, body: { ...sent.newView.body, prePrepares } };
    other.group.sendFrom('r1', { type: 'newView', newView: changed }, 'r2');
    expect(other.group.nodesThatNoted('new-view-refused')).toEqual(['r2']);
  });

  it('stays in the current view after rejecting a NEW-VIEW for a later view', () => {
    const group = new PbftCluster();
    group.markByzantine('r2');
    const viewChanges = ['r0', 'r2', 'r1'].map((signer) => makeViewChange(signer, 2));
    group.state('r3').viewChanges['r0'] = { latest: makeViewChange('r0', 2), earlier: null };
    group.state('r3').viewChanges['r1'] = {
      latest: makeViewChange('r1', 3),
      earlier: makeViewChange('r1', 2),
    };
    group.state('r3').viewChanges['r2'] = { latest: makeViewChange('r2', 2), earlier: null };
    group.sendFrom('r2', makeNewView('r2', 2, viewChanges, [makeProposal(2, 1, a)]), 'r3');
    expect(group.nodesThatNoted('new-view-refused')).toEqual(['r3']);
    expect(group.state('r3')).toMatchObject({ view: 0, isActive: true });
    group.sendFrom('r2', makeNewView('r2', 2, viewChanges), 'r3');
    expect(group.state('r3')).toMatchObject({ view: 2, isActive: true });
  });

  it('ignores a NEW-VIEW for the active view or an earlier one', () => {
    const { group, viewChanges } = withByzantinePrimary();
    group.sendFrom('r1', makeNewView('r1', 1, viewChanges), 'r2');
    group.flush('r2');
    for (const proposals of [undefined, []]) {
      const again = makeNewView('r1', 1, viewChanges, proposals);
      expect(group.step('r2', { type: 'deliver', from: 'r1', message: again })).toEqual([]);
    }
    const first = makeNewView('r0', 0, viewChanges);
    expect(group.step('r2', { type: 'deliver', from: 'r0', message: first })).toEqual([]);
  });

  it('includes exactly a quorum of VIEW-CHANGE messages in a NEW-VIEW, starting with its own', () => {
    const group = new PbftCluster(6);
    const others = ['r2', 'r3', 'r4', 'r5'];
    group.sendRequest('client', ...group.ids);
    for (const id of others) group.fire(id, 'view');
    group.flush();
    const toPrimary = group.inFlightOfType('viewChange').filter(({ to }) => to === 'r1');
    group.inFlight.length = 0;
    // The primary joins at the second VIEW-CHANGE, and starts the view once it has a quorum of four.
    const signersOfNewView = toPrimary.map((flight) => {
      group.deliver(flight);
      return group.state('r1').newViewRecord?.viewChanges.map(({ signer }) => signer) ?? [];
    });
    expect(signersOfNewView).toEqual([[], [], ['r1', 'r2', 'r3', 'r4'], ['r1', 'r2', 'r3', 'r4']]);
  });

  it('uses a replica’s earlier VIEW-CHANGE even if that replica has since moved to a later view', () => {
    const group = new PbftCluster();
    for (const [signer, view] of [
      ['r3', 1],
      ['r3', 5],
      ['r2', 1],
    ] as const)
      group.sendFrom(signer, { type: 'viewChange', viewChange: makeViewChange(signer, view) }, 'r1');
    expect(group.state('r1')).toMatchObject({ view: 1, isActive: true });
    expect(group.state('r1').newViewRecord?.viewChanges.map(({ signer }) => signer)).toEqual([
      'r1',
      'r2',
      'r3',
    ]);
    // The primary joined and started the view in one step, which writes each value once.
    group.flush('r1');
    expect(group.written('r1')).toEqual(['newView', 'view']);
  });

  it('ignores a NEW-VIEW while waiting for a later view', () => {
    const { group, viewChanges } = withByzantinePrimary();
    for (const signer of ['r0', 'r3'])
      group.sendFrom(signer, { type: 'viewChange', viewChange: makeViewChange(signer, 3) }, 'r2');
    group.flush('r2');
    expect(group.state('r2')).toMatchObject({ view: 3, isActive: false });
    const late = makeNewView('r1', 1, viewChanges);
    expect(group.step('r2', { type: 'deliver', from: 'r1', message: late })).toEqual([]);
  });

  it('ignores a NEW-VIEW’s pre-prepares below the replica’s own stable checkpoint', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0');
    group.markByzantine('r0', 'r1', 'r3');
    const first = makeCertificate('r0', ['r2', 'r3'], makeProposal(0, 1, [makeRequest('client', 1)]));
    const viewChanges = group.forwardViewChanges([first]);
    group.sendFrom('r1', makeNewView('r1', 1, viewChanges), 'r2');
    expect(group.state('r2')).toMatchObject({ view: 1, isActive: true, slots: {}, nextSequence: 5 });
  });

  it('forwards at most 64 pending requests to the new primary', () => {
    const group = new PbftCluster(4, { pipelineMax: 1 });
    for (let i = 0; i < 70; i++) group.sendRequest(`c${i}`, 'r2');
    group.inFlight.length = 0;
    group.markByzantine('r1');
    const viewChanges = group.forwardViewChanges([prepared]);
    group.sendFrom('r1', makeNewView('r1', 1, viewChanges), 'r2');
    expect(group.inFlightOfType('request').map(({ from, to }) => `${from} ${to}`)).toEqual(
      Array(64).fill('r2 r1'),
    );
    expect(group.state('r2').nextSequence).toBe(2);
  });

  it('starts from the highest stable checkpoint and ends at the highest prepared batch, in any order', () => {
    const certificateAt = (sequence: number) =>
      makeCertificate('r0', ['r2', 'r3'], makeProposal(0, sequence, a));
    const viewChanges = [
      makeViewChange('r0', 1, [certificateAt(6)], { sequence: 4, digest: 'f'.repeat(64), proof: [] }),
      makeViewChange('r1', 1, [certificateAt(3)]),
    ];
    for (const ordering of [viewChanges, viewChanges.toReversed()]) {
      const { stable, proposals } = computeNewViewContents(1, ordering);
      expect([stable.sequence, proposals.map(({ sequence }) => sequence)]).toEqual([4, [5, 6]]);
    }
  });

  /** Creates a group in which r2 has durably accepted `batch` in view 0, and then enters view 1, which orders `a`. */
  const afterAccepting = (batch: typeof a): PbftCluster => {
    const group = new PbftCluster();
    group.markByzantine('r0', 'r1', 'r3');
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, batch), 'r2');
    group.flush('r2');
    group.sendFrom('r1', makeNewView('r1', 1, group.forwardViewChanges([prepared])), 'r2');
    return group;
  };

  it('does not treat the new view’s pre-prepare as durable because the old view’s was', () => {
    expect(afterAccepting(a).state('r2').slots[1]).toMatchObject({ batch: a, isAcceptedDurable: false });
  });

  it.each([false, true])(
    'does not use the old view’s batch for a different digest (restarted: %s)',
    (isRestarted) => {
      const group = afterAccepting(b);
      group.flush('r2');
      if (isRestarted) {
        group.crash('r2');
        group.restart('r2');
      }
      expect(group.state('r2').slots[1]).toMatchObject({
        accepted: { body: makeProposal(1, 1, a) },
        batch: null,
        ownPrepare: null,
        isAcceptedDurable: false,
      });
    },
  );

  it('does not accept a missing batch after it has left the view', () => {
    const group = afterAccepting(b);
    for (const signer of ['r0', 'r3'])
      group.sendFrom(signer, { type: 'viewChange', viewChange: makeViewChange(signer, 2) }, 'r2');
    group.sendFrom('r1', { type: 'batch', batch: a }, 'r2');
    expect(group.state('r2')).toMatchObject({ view: 2, slots: { 1: { batch: null } } });
  });
});
