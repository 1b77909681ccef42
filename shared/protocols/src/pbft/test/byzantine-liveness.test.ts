import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import { computeBatchDigest } from '../digests.js';
import { createStatusMessage } from '../extensions/status.js';
import type { SignedViewChange } from '../messages.js';
import { maxBatchesPerSlot } from '../normal-case.js';
import { getSignedStatements } from '../signed-statements.js';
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
const batch = [makeRequest('a', 1)];
const certificate = makeCertificate('r0', ['r2', 'r3'], makeProposal(0, 1, batch));

function send(group: PbftCluster, from: string, viewChange: SignedViewChange, to: string): void {
  group.sendFrom(from, { type: 'viewChange', viewChange }, to);
}

describe('a state transfer whose proof repeats a signer', () => {
  it('does not make the checkpoint stable, so the next view change succeeds', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', isolating('r3'));
    const { stable, snapshot } = group.state('r0');
    if (snapshot === null) throw new Error('r0 has no snapshot');
    const proof = [...stable.proof.slice(0, 2), ...stable.proof.slice(0, 1)];
    group.deliver({
      from: 'r0',
      to: 'r3',
      message: { type: 'state', checkpoint: { ...stable, proof }, meta: snapshot.meta },
      snapshot: group.node('r0').store.snapshot(),
    });
    // The answer to a status message would contain a valid proof.
    group.settle(({ message }) => message.type !== 'status');
    expect(group.state('r3')).toMatchObject({ executed: 4, stable: { sequence: 0 } });
    group.failFirstPrimary();
    group.advanceTime(5_000);
    expect(group.executed().slice(1)).toEqual([5, 5, 5]);
  });
});

describe('a forwarded VIEW-CHANGE', () => {
  it.each([
    ['a conflicting one', [makeViewChange('r0', 1, [certificate])]],
    ['two for later views', [makeViewChange('r0', 2), makeViewChange('r0', 3)]],
  ])('still supports the NEW-VIEW after its signer sends %s', (_what, replacements) => {
    const group = new PbftCluster();
    group.markByzantine('r0');
    const viewChanges = group.forwardViewChanges([]);
    for (const each of replacements) send(group, 'r0', each, 'r2');
    group.sendFrom('r1', makeNewView('r1', 1, viewChanges), 'r2');
    expect(group.state('r2')).toMatchObject({ view: 1, isActive: true });
    expect(group.state('r2').viewChangesBySender).toEqual({});
  });

  it('is used to validate a NEW-VIEW that a backup retransmits', () => {
    const group = new PbftCluster();
    const viewChanges = ['r0', 'r1', 'r3'].map((signer) => makeViewChange(signer, 1));
    for (const each of viewChanges) send(group, 'r3', each, 'r2');
    send(group, 'r0', makeViewChange('r0', 1, [certificate]), 'r2');
    group.sendFrom('r3', makeNewView('r1', 1, viewChanges), 'r2');
    expect(group.state('r2')).toMatchObject({ view: 1, isActive: true });
  });

  it('is stored once per sender and signer, and only if the sender is a replica', () => {
    const group = new PbftCluster();
    for (const view of [1, 2, 3])
      for (const from of ['r3', 'client']) send(group, from, makeViewChange('r0', view), 'r2');
    expect(group.state('r2').viewChangesBySender).toEqual({ r3: [makeViewChange('r0', 3)] });
  });
});

describe('a batch that a NEW-VIEW re-proposes', () => {
  it('is executed by a replica that lacks the public key of its client', () => {
    const group = new PbftCluster();
    const isVerifiable = ({ to, message }: InFlightPbftMessage): boolean =>
      to !== 'r3' || getSignedStatements(message).every(({ signer }) => signer !== 'unknown');
    group.sendRequest('unknown', 'r0');
    group.settle(isVerifiable);
    expect(group.executed()).toEqual([1, 1, 1, 0]);
    group.failFirstPrimary();
    group.advanceTime(5_000, isVerifiable);
    expect(backups.map((id) => group.state(id).executed)).toEqual([2, 2, 2]);
  });

  it('is not retransmitted in a PRE-PREPARE, because its signatures may be invalid', () => {
    const group = new PbftCluster();
    group.markByzantine('r0');
    for (const signer of ['r0', 'r3']) send(group, signer, makeViewChange(signer, 1, [certificate]), 'r1');
    const status = createStatusMessage(group.state('r1'));
    expect(status.missing).toEqual([computeBatchDigest(batch)]);
    group.sendFrom('r0', { type: 'batch', batch }, 'r1');
    group.settle(() => false);
    group.sendFrom('r2', status, 'r1');
    expect(group.inFlight.map(({ message }) => message.type)).toEqual(['batch']);
  });
});

describe('a certificate that is older than the batches that a slot stores', () => {
  /** Makes every backup time out until it is waiting for the NEW-VIEW of `view`. */
  function leaveFor(group: PbftCluster, view: number): void {
    group.sendRequest('client', ...backups);
    for (const id of backups) {
      group.state(id).view = view - 1;
      group.fire(id, 'view');
    }
  }

  it('does not block the new view when its Byzantine holder reveals it after the batch was evicted', () => {
    const group = new PbftCluster();
    group.markByzantine('r0');
    // In each of its views, r0 proposes another batch, and only r0 receives the PREPAREs.
    for (let turn = 0; turn <= maxBatchesPerSlot; turn++) {
      for (const id of backups) group.state(id).view = 4 * turn;
      group.sendFrom('r0', makePrePrepare('r0', 4 * turn, 1, [makeRequest('a', turn + 1)]), ...backups);
      for (const id of backups) group.flush(id);
      group.inFlight.length = 0;
    }
    const view = 4 * maxBatchesPerSlot + 1;
    send(group, 'r0', makeViewChange('r0', view, [certificate]), 'r1');
    leaveFor(group, view);
    group.settle(isolating('r0'));
    expect(group.executed().slice(1)).toEqual([1, 1, 1]);
  });

  it('is proposed again once the new primary has fetched its batch from a correct holder', () => {
    const group = new PbftCluster();
    group.sendRequest('a', 'r0');
    group.settle((flight) => flight.to !== 'r1' && flight.message.type !== 'commit');
    group.inFlight.length = 0;
    group.crash('r0');
    leaveFor(group, 9);
    group.advanceTime(2_000);
    expect(group.state('r1')).toMatchObject({ view: 9, executed: 2 });
  });
});

describe('a snapshot that the primary sends without being asked', () => {
  /** Orders requests up to the next checkpoint without r3, and then sends r3 the snapshot. */
  function pushSnapshot(group: PbftCluster): void {
    const { checkpointInterval: interval } = group.options;
    group.orderRequests(interval - (group.state('r0').executed % interval), 'r0', isolating('r3'));
    const { executed } = group.state('r0');
    group.sendFrom('r3', { type: 'fetch', sequence: executed }, 'r0');
    group.settle(({ message }) => message.type === 'state');
    expect(group.state('r3').executed).toBe(executed);
  }

  it('does not stop or restart the timer of a request that the primary ignores', () => {
    const group = new PbftCluster();
    group.sendRequest('victim', 'r3');
    group.nowMs += 10;
    pushSnapshot(group);
    expect(group.timerRemainingMs('r3', 'view')).toBe(group.options.viewTimeoutMs - 10);
  });

  it('stops the timer of a request that it includes, but not again if the client still needs a reply', () => {
    const group = new PbftCluster();
    const request = group.sendRequest('victim', 'r0', 'r3');
    group.settle(isolating('r3'));
    pushSnapshot(group);
    expect(group.timerRemainingMs('r3', 'view')).toBe(0);
    group.sendFrom('victim', { type: 'request', request }, 'r3');
    pushSnapshot(group);
    expect(group.timerRemainingMs('r3', 'view')).toBe(group.options.viewTimeoutMs);
  });
});

describe('a backup that the primary excludes', () => {
  it('still executes the request and replies', () => {
    const group = new PbftCluster();
    group.sendRequest('client', 'r0');
    group.advanceTime(5_000, ({ from, to }) => from !== 'r0' || to !== 'r3');
    expect(group.replies.map(({ from }) => from)).toEqual(expect.arrayContaining(backups));
  });
});
