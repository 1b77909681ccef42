import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import { makeRequest, PbftCluster } from './index.js';

/** Delivers r0's latest snapshot to r3. The installation completes when r3's disk is flushed. */
function startInstallation(group: PbftCluster): void {
  group.sendFrom('r3', { type: 'fetch', sequence: 4 }, 'r0');
  for (const flight of group.inFlightOfType('state')) group.deliver(flight);
  expect(group.state('r3').installing).not.toBeNull();
}

/** Creates a group in which r3 has executed one batch and then installed the snapshot at sequence number 4. */
function afterInstallation(): PbftCluster {
  const group = new PbftCluster();
  group.orderRequests(1, 'r0');
  // A request with two operations makes the log index differ from the sequence number.
  const body = { number: 1, operations: [Uint8Array.of(1), Uint8Array.of(2)] };
  group.sendFrom('other', { type: 'request', request: { ...makeRequest('other', 1), body } }, 'r0');
  group.orderRequests(2, 'r0', isolating('r3'));
  startInstallation(group);
  group.settle();
  return group;
}

describe('snapshot installation', () => {
  it('continues from both the sequence number and the log index of the snapshot', () => {
    const group = afterInstallation();
    expect(group.effectsOfType('installSnapshot')).toMatchObject([{ index: 5 }]);
    expect(group.state('r3')).toMatchObject({
      executed: 4,
      lastSubmitted: 4,
      submittedIndex: 5,
      appliedIndex: 5,
    });
  });

  it('catches up with the batches after the snapshot without waiting for the status timer', () => {
    const group = new PbftCluster();
    group.orderRequests(5, 'r0', isolating('r3'));
    startInstallation(group);
    group.settle();
    expect(group.state('r3').executed).toBe(5);
  });

  it('discards the views recorded for the log entries that the snapshot replaces', () => {
    const group = afterInstallation();
    group.orderRequests(1, 'r0');
    expect(group.state('r3').epochs).toEqual([[6, 0]]);
  });

  it('lets the replica serve the unchanged snapshot after executing further requests', () => {
    const group = afterInstallation();
    group.orderRequests(1, 'r0');
    group.sendFrom('r2', { type: 'fetch', sequence: 4 }, 'r3');
    const newest = [
      { client: 'other', number: 1 },
      { client: 'client', number: 3 },
    ];
    expect(group.inFlightOfType('state')).toMatchObject([
      { from: 'r3', message: { meta: { sequence: 4, newest } } },
    ]);
  });

  it('makes the checkpoint stable if the replica’s own CHECKPOINT completes the quorum', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', ({ from, to, message }) =>
      message.type === 'checkpoint' ? from !== 'r2' : to !== 'r3',
    );
    startInstallation(group);
    expect(group.state('r3').stable.sequence).toBe(0);
    group.flush('r3');
    expect(
      group
        .state('r3')
        .stable.proof.map(({ signer }) => signer)
        .sort(),
    ).toEqual(['r0', 'r1', 'r3']);
  });
});
