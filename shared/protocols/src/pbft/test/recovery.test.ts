import { describe, expect, it } from 'vitest';
import { emptyDisk } from '../../core/index.js';
import { parseOptions } from '../options.js';
import { pbftReplica } from '../replica.js';
import type { PbftState } from '../state.js';
import {
  type InFlightPbftMessage,
  makeCertificate,
  makePrePrepare,
  makeProposal,
  makeRequest,
  makeSignedStatement,
  PbftCluster,
} from './index.js';

/** Extracts the state on which a replica's votes depend. A restart must not change it. */
function durableStateOf({ view, isActive, newViewRecord, stable, slots, snapshot }: PbftState, self: string) {
  const taken = Object.values(slots).filter(({ accepted }) => accepted !== null);
  const places = taken.map(({ prepares, commits, executedProposal: _executed, ...slot }) => ({
    ...slot,
    // A PREPARE from an earlier view no longer counts.
    prepare: prepares[self]?.body.view === view ? prepares[self] : undefined,
    commit: commits[self],
  }));
  return { view, isActive, newViewRecord, stable, places, snapshot };
}

function restart(group: PbftCluster, id: string): PbftState {
  group.flush(id);
  group.crash(id);
  group.restart(id);
  return group.state(id);
}

describe('a restarted replica', () => {
  it.each(['r0', 'r2'])('restores the votes that %s had sent', (id) => {
    const group = new PbftCluster();
    group.orderRequests(5, 'r0');
    group.orderRequests(1, 'r0', ({ message }) => message.type !== 'commit');
    group.orderRequests(1, 'r0', ({ message }) => message.type === 'prePrepare');
    group.flush();
    const before = durableStateOf(group.state(id), id);
    expect(before.places.map(({ sequence }) => sequence)).toEqual([5, 6, 7]);
    const after = restart(group, id);
    expect(durableStateOf(after, id)).toEqual(before);
    // Other replicas retransmit everything after the snapshot. Clients may already have seen later results.
    expect(after).toMatchObject({ executed: 4, lastSubmitted: 4, appliedIndex: 4, submittedIndex: 4 });
    expect(after).toMatchObject({ nextSequence: 8 });
    expect(after.newest).toEqual([{ client: 'client', number: 4 }]);
  });

  it('restores the current view, including proposals whose batches it had not received', () => {
    const group = new PbftCluster();
    // r2 never receives the first batch, which prepares at r3.
    group.sendRequest('client', 'r0');
    group.settle(
      ({ to, message }) => message.type !== 'commit' && (to !== 'r2' || message.type !== 'prePrepare'),
    );
    group.crash('r0');
    group.sendRequest('other', 'r1', 'r2', 'r3');
    for (const id of ['r1', 'r2', 'r3']) group.fire(id, 'view');
    group.settle(({ to, message }) => to !== 'r2' || !['batch', 'prePrepare'].includes(message.type));
    const before = durableStateOf(group.state('r2'), 'r2');
    expect(before).toMatchObject({ view: 1, isActive: true, places: [{ batch: null }] });
    const after = restart(group, 'r2');
    expect(durableStateOf(after, 'r2')).toEqual({
      ...before,
      places: [{ ...before.places[0], prepare: undefined, commit: undefined }],
    });
    group.advanceTime(2_000);
    expect(group.state('r2').executed).toBe(2);
  });

  it('restores the NEW-VIEW’s batches and continues after the last sequence number that it assigned', () => {
    const group = new PbftCluster();
    const backups = ['r1', 'r2', 'r3'];
    // The first request prepares. The others reach only r1 and are never seen again.
    group.sendRequest('client', 'r0');
    group.settle(({ message }) => message.type !== 'commit');
    for (let i = 0; i < 3; i++) group.sendRequest('lost', 'r0');
    group.settle(({ to, message }) => to === 'r1' && message.type === 'prePrepare');
    group.crash('r0');
    group.sendRequest('other', ...backups);
    for (const id of backups) group.fire(id, 'view');
    group.settle(({ message }) => message.type !== 'commit');
    for (const id of backups) {
      const before = durableStateOf(group.state(id), id);
      expect(before.places.slice(0, 2)).toMatchObject([{ sequence: 1 }, { sequence: 2 }]);
      expect(durableStateOf(restart(group, id), id)).toEqual(before);
      expect(group.state(id).nextSequence).toBe(3);
    }
    group.advanceTime(2_000);
    group.orderRequests(4, 'r1');
    expect(group.state('r2').stable.sequence).toBe(4);
    expect(Object.keys(restart(group, 'r2').slots)).toEqual(['5', '6']);
  });

  it('restores its state for every sequence number between the watermarks', () => {
    const group = new PbftCluster();
    group.orderRequests(8, 'r0', ({ message }) => message.type !== 'checkpoint');
    expect(Object.keys(restart(group, 'r1').slots)).toHaveLength(8);
  });

  it('resumes a view change that was in progress', () => {
    const group = new PbftCluster();
    group.orderRequests(1, 'r0');
    group.sendRequest('client', 'r2');
    group.fire('r2', 'view');
    const before = durableStateOf(group.state('r2'), 'r2');
    expect(before).toMatchObject({ view: 1, isActive: false, places: [{ sequence: 1 }] });
    expect(durableStateOf(restart(group, 'r2'), 'r2')).toEqual(before);
  });

  it('ignores data on disk for sequence numbers before the last stable checkpoint', () => {
    const group = new PbftCluster();
    group.orderRequests(9, 'r0');
    const state = restart(group, 'r1');
    expect(Object.keys(state.slots)).toEqual(['9']);
    group.orderRequests(3, 'r0');
    expect(restart(group, 'r1')).toMatchObject({ slots: {}, nextSequence: 13 });
  });

  it('starts a state transfer if it is behind its stable checkpoint', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', ({ from, to }: InFlightPbftMessage) => from !== 'r3' && to !== 'r3');
    group.sendFrom('r0', { type: 'checkpoint', checkpoints: group.state('r0').stable.proof }, 'r3');
    for (let i = 0; i < 3; i++) group.fire('r3', 'status');
    expect(restart(group, 'r3')).toMatchObject({
      stable: { sequence: 4 },
      executed: 0,
      fetch: { sequence: 4 },
    });
  });

  it('restores its own CHECKPOINT for a snapshot that is not stable yet', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', ({ message }) => message.type !== 'checkpoint');
    const [before] = group.state('r2').checkpoints['r2'] ?? [];
    expect(before?.body.sequence).toBe(4);
    expect(restart(group, 'r2').checkpoints['r2']).toMatchObject([{ body: before?.body }]);
  });
});

describe('a replica that validates its disk contents on start-up', () => {
  const start = (values: { readonly [key: string]: unknown }): unknown => {
    const options = parseOptions({});
    const voters = ['r0', 'r1', 'r2', 'r3'];
    const state = pbftReplica.create({ self: 'r1', run: 'run', voters, options, seed: 1 });
    return pbftReplica.step(state, { type: 'start', now: 1, disk: { ...emptyDisk, values } });
  };
  const batch = [makeRequest('a', 1)];
  const body = makeProposal(0, 1, batch);
  const { prePrepare: accepted } = makePrePrepare('r0', 0, 1, batch);
  const prepared = makeCertificate('r0', ['r1', 'r2'], body);
  const kept = { sequence: 1, batch };

  it.each<[string, { readonly [key: string]: unknown }]>([
    ['a negative view', { view: { view: -1, isActive: true } }],
    ['an incomplete view record', { view: { view: 1 } }],
    ['an incomplete checkpoint', { stable: { sequence: 4 } }],
    ['an empty NEW-VIEW record', { newView: {} }],
    [
      'a prepare in place of a pre-prepare',
      { 'accepted/1': makeSignedStatement('r0', 'prepare', body), 'batch-0/1': kept },
    ],
    ['a certificate without prepares', { 'prepared/1': { prePrepare: accepted }, 'batch-0/1': kept }],
    ['a batch without a sequence number', { 'batch-0/1': { batch } }],
    ['a pre-prepare without its batch', { 'accepted/1': accepted }],
    ['a certificate without its batch', { 'prepared/1': prepared }],
  ])('throws on a disk with %s', (_what, values) => {
    expect(() => start(values)).toThrow();
  });

  it('accepts a disk with a valid pre-prepare, certificate and batch', () => {
    expect(() => start({ 'accepted/1': accepted, 'prepared/1': prepared, 'batch-4/1': kept })).not.toThrow();
  });
});
