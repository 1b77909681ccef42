import { describe, expect, it } from 'vitest';
import { createStatusMessage, idleFactor } from '../extensions/status.js';
import type { SignedViewChange } from '../messages.js';
import {
  makeCertificate,
  makeNewView,
  makePrePrepare,
  makeProposal,
  makeRequest,
  makeViewChange,
  PbftCluster,
} from './index.js';

const batch = [makeRequest('a', 1)];

/** Delivers each VIEW-CHANGE from its signer to r2. */
function sendToR2(group: PbftCluster, ...viewChanges: readonly SignedViewChange[]): void {
  for (const viewChange of viewChanges)
    group.sendFrom(viewChange.signer, { type: 'viewChange', viewChange }, 'r2');
}

describe('a replica that collects VIEW-CHANGE messages', () => {
  it('starts the NEW-VIEW timer at exactly a quorum, counts later views, and does not restart the timer', () => {
    const group = new PbftCluster(7, { viewTimeoutMs: 1_000 });
    const remainingMs = ['r0', 'r1', 'r3', 'r4', 'r5'].map((signer) => {
      group.nowMs += 100;
      sendToR2(group, makeViewChange(signer, signer === 'r4' ? 5 : 1));
      return group.timerRemainingMs('r2', 'view');
    });
    expect(remainingMs).toEqual([0, 0, 0, 2_000, 1_900]);
  });

  it('cancels its request timer when it joins a view change', () => {
    const group = new PbftCluster(7);
    group.sendRequest('client', 'r2');
    sendToR2(group, ...['r0', 'r1', 'r3'].map((signer) => makeViewChange(signer, 1)));
    expect(group.state('r2')).toMatchObject({ view: 1, timer: 'none', timedRequest: null });
    expect(group.node('r2').timers.has('view')).toBe(false);
  });

  it('ignores one for a view before the pending view', () => {
    const group = new PbftCluster();
    sendToR2(group, makeViewChange('r0', 3), makeViewChange('r1', 3), makeViewChange('r3', 2));
    expect(group.state('r2').viewChanges['r3']).toBeUndefined();
  });

  it('adopts the stable checkpoint that a single one proves', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', ({ to, message }) => to !== 'r2' || message.type !== 'checkpoint');
    sendToR2(group, makeViewChange('r3', 1, [], group.state('r3').stable));
    expect(group.state('r2')).toMatchObject({ view: 0, stable: { sequence: 4 } });
  });

  it('keeps one forwarded copy per signer from a replica, and none from other nodes', () => {
    const group = new PbftCluster(7);
    const viewChanges = [makeViewChange('r3', 1), makeViewChange('r4', 1), makeViewChange('r3', 2)];
    for (const from of ['r1', 'client'])
      for (const viewChange of viewChanges) group.sendFrom(from, { type: 'viewChange', viewChange }, 'r2');
    expect(group.state('r2').viewChangesBySender).toEqual({ r1: viewChanges.slice(1) });
  });
});

describe('a replica that enters a view', () => {
  it('uses the VIEW-CHANGE that the primary forwarded if its signer equivocates', () => {
    const group = new PbftCluster();
    group.markByzantine('r1', 'r3');
    const viewChanges = group.forwardViewChanges([]);
    sendToR2(
      group,
      makeViewChange('r3', 1, [makeCertificate('r0', ['r1', 'r3'], makeProposal(0, 1, batch))]),
    );
    group.sendFrom('r1', makeNewView('r1', 1, viewChanges), 'r2');
    expect(group.state('r2').newViewRecord?.viewChanges).toEqual(viewChanges);
    expect(group.state('r2').viewChangesBySender).toEqual({});
  });

  it('does not accept VIEW-CHANGE messages for an earlier view as proof', () => {
    const group = new PbftCluster();
    group.markByzantine('r1');
    group.sendFrom('r1', makeNewView('r1', 5, group.forwardViewChanges([])), 'r2');
    expect(group.state('r2')).toMatchObject({ view: 1, isActive: false });
  });

  it('discards the NEW-VIEW when it leaves that view', () => {
    const group = new PbftCluster();
    group.failFirstPrimary();
    group.settle();
    expect(group.state('r2').newViewRecord).not.toBeNull();
    sendToR2(group, makeViewChange('r1', 3), makeViewChange('r3', 3));
    expect(group.state('r2').newViewRecord).toBeNull();
  });

  it('creates no slot for a pre-prepare at or below its stable checkpoint', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0');
    group.markByzantine('r0', 'r1', 'r3');
    const prepared = [1, 2, 3, 4].map((sequence) =>
      makeCertificate('r0', ['r2', 'r3'], makeProposal(0, sequence, [makeRequest('client', sequence)])),
    );
    group.sendFrom('r1', makeNewView('r1', 1, group.forwardViewChanges(prepared)), 'r2');
    expect([group.state('r2').isActive, group.state('r2').slots]).toEqual([true, {}]);
  });
});

describe('a replica whose accepted batch does not commit', () => {
  const delayMs = 1_000;
  const statusMs = 100;
  const contacts = ['r1', 'r3'];

  /** Advances the clock, delivers the status of each sender to `id`, fires its status timer and returns its view. */
  function tick(group: PbftCluster, afterMs: number, senders = contacts, id = 'r2'): number {
    group.nowMs += afterMs;
    for (const from of senders) group.sendFrom(from, createStatusMessage(group.state(from)), id);
    group.fire(id, 'status');
    return group.state(id).view;
  }

  /** Creates a group in which r2 has just noticed that sequence number 2 has not committed. */
  function stalled(): PbftCluster {
    const group = new PbftCluster(4, { viewTimeoutMaxMs: delayMs, statusMs });
    group.markByzantine('r0');
    group.sendFrom('r0', makePrePrepare('r0', 0, 2, batch), 'r2');
    group.fire('r2', 'status');
    return group;
  }

  it.each([
    ['stays in the view until', delayMs - 1, 0],
    ['leaves the view when', delayMs, 1],
  ])('%s the delay has passed', (_what, afterMs, view) => {
    const group = stalled();
    tick(group, statusMs);
    expect(tick(group, afterMs)).toBe(view);
  });

  it('starts the delay only once a quorum is in contact', () => {
    const group = stalled();
    tick(group, statusMs, ['r1']);
    expect([tick(group, delayMs), tick(group, delayMs)]).toEqual([0, 1]);
  });

  it('leaves the view only once a quorum has been in contact after the delay', () => {
    const group = stalled();
    tick(group, statusMs);
    expect([tick(group, delayMs, ['r1']), tick(group, 0, ['r3'])]).toEqual([0, 1]);
  });

  it.each([
    ['keeps', 0, 1],
    ['restarts', 1, 0],
  ])('%s the delay if a silence exceeds the limit by %i ms', (_what, excessMs, view) => {
    const group = stalled();
    tick(group, statusMs);
    tick(group, (2 * idleFactor + 1) * statusMs + excessMs, []);
    expect(tick(group, 0)).toBe(view);
  });

  it('restarts the delay when another batch becomes the first uncommitted one', () => {
    const group = stalled();
    tick(group, statusMs);
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, [makeRequest('b', 1)]), 'r2');
    expect([delayMs, statusMs, delayMs].map((afterMs) => tick(group, afterMs))).toEqual([0, 0, 1]);
  });

  it('stays in the view as its primary until a backup has left', () => {
    const group = new PbftCluster(4, { viewTimeoutMaxMs: delayMs, statusMs });
    group.sendRequest('client', 'r0');
    expect([0, statusMs, delayMs].map((afterMs) => tick(group, afterMs, contacts, 'r0'))).toEqual([0, 0, 0]);
    group.sendFrom('r3', { type: 'viewChange', viewChange: makeViewChange('r3', 1) }, 'r0');
    expect(tick(group, statusMs, contacts, 'r0')).toBe(1);
  });
});
