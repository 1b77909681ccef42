import { describe, expect, it } from 'vitest';
import { computeBatchDigest } from '../digests.js';
import { getSlotPhase } from '../slots.js';
import { makePrePrepare, makePrepare, makeProposal, makeRequest, PbftCluster } from './index.js';

const all = ['r0', 'r1', 'r2', 'r3'];
const digestAt = (group: PbftCluster, id: string, sequence = 1): string | undefined =>
  group.state(id).slots[sequence]?.accepted?.body.digest;

describe('normal-case operation (section 4.2)', () => {
  it('a request is ordered in three phases, after which every replica executes it and replies', () => {
    const group = new PbftCluster();
    const asked = group.sendRequest('client', 'r0');
    group.settle();
    expect(group.executed()).toEqual([1, 1, 1, 1]);
    expect(group.replies.map(({ from, to }) => [from, to])).toEqual(
      expect.arrayContaining(all.map((id) => [id, 'client'])),
    );
    expect(group.replies.every(({ message }) => message.number === asked.body.number)).toBe(true);
    expect(new Set(all.map((id) => group.node(id).store.digest())).size).toBe(1);
  });

  it('the primary persists a PRE-PREPARE before sending it, so that it cannot contradict itself after a restart', () => {
    const group = new PbftCluster();
    const first = group.sendRequest('a', 'r0');
    expect(group.inFlightOfType('prePrepare')).toEqual([]);
    group.flush('r0');
    expect(group.inFlightOfType('prePrepare')).toHaveLength(3);
    group.crash('r0');
    group.restart('r0');
    group.sendRequest('b', 'r0');
    group.settle();
    expect(digestAt(group, 'r1', 1)).toBe(computeBatchDigest([first]));
    group.advanceTime(500);
    expect(group.executed()).toEqual([2, 2, 2, 2]);
  });

  it('the primary may reuse a sequence number whose PRE-PREPARE was not persisted before a crash', () => {
    const group = new PbftCluster();
    group.sendRequest('a', 'r0');
    group.crash('r0');
    group.restart('r0');
    const other = group.sendRequest('b', 'r0');
    group.settle();
    expect(digestAt(group, 'r3')).toBe(computeBatchDigest([other]));
    expect(group.executed()).toEqual([1, 1, 1, 1]);
  });

  it('a backup sends PREPARE only after the pre-prepare is durable, and COMMIT only after the certificate is durable', () => {
    const group = new PbftCluster();
    group.markByzantine('r0');
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, [makeRequest('a', 1)]), 'r1', 'r2', 'r3');
    expect(group.inFlightOfType('prepare')).toEqual([]);
    group.flush('r1');
    expect(group.inFlightOfType('prepare').map(({ from }) => from)).toEqual(['r1', 'r1', 'r1']);
    group.flush('r2');
    for (const flight of group.inFlightOfType('prepare')) if (flight.to === 'r1') group.deliver(flight);
    expect(group.inFlightOfType('commit')).toEqual([]);
    group.flush('r1');
    expect(group.inFlightOfType('commit').map(({ from }) => from)).toEqual(['r1', 'r1', 'r1']);
  });

  it('a replica builds no prepared certificate until the pre-prepare is on its disk, even with enough prepares', () => {
    const group = new PbftCluster();
    group.markByzantine('r0', 'r2', 'r3');
    const batch = [makeRequest('a', 1)];
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, batch), 'r1');
    for (const from of ['r2', 'r3'])
      group.sendFrom(from, { type: 'prepare', prepare: makePrepare(from, makeProposal(0, 1, batch)) }, 'r1');
    expect(group.state('r1').slots[1]?.prepared).toBeNull();
    group.flush('r1');
    expect(group.state('r1').slots[1]?.prepared).not.toBeNull();
    expect(group.state('r1').durability.marks).toEqual([]);
  });

  it.each([
    ['is executed once the local certificate is durable', false, 1],
    ['is not executed if the replica has left the view meanwhile', true, 0],
  ])('a batch with commits from all other replicas %s', (_when, isLeft, executed) => {
    const group = new PbftCluster();
    group.markByzantine('r0', 'r2', 'r3');
    const batch = [makeRequest('a', 1)];
    const body = makeProposal(0, 1, batch);
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, batch), 'r1');
    group.flush('r1');
    group.sendRequest('b', 'r1');
    for (const from of ['r2', 'r3'])
      group.sendFrom(from, { type: 'prepare', prepare: makePrepare(from, body) }, 'r1');
    for (const from of ['r0', 'r2', 'r3']) group.sendFrom(from, { type: 'commit', ...body }, 'r1');
    expect(group.state('r1').executed).toBe(0);
    if (isLeft) group.fire('r1', 'view');
    group.flush('r1');
    expect(group.state('r1').executed).toBe(executed);
  });

  it('a replica accepts prepares and commits that arrive before their pre-prepare', () => {
    const group = new PbftCluster();
    group.sendRequest('a', 'r0');
    group.flush();
    const late = group.inFlightOfType('prePrepare').filter(({ to }) => to === 'r3');
    group.inFlight.splice(
      0,
      group.inFlight.length,
      ...group.inFlight.filter(({ to, message }) => to !== 'r3' || message.type !== 'prePrepare'),
    );
    group.settle();
    expect(group.executed()).toEqual([1, 1, 1, 0]);
    const [flight] = late;
    if (flight !== undefined) group.deliver(flight);
    group.flush();
    expect(group.executed()).toEqual([1, 1, 1, 1]);
  });

  it('a replica executes batches in sequence number order even if a later one commits first', () => {
    const group = new PbftCluster();
    group.sendRequest('a', 'r0');
    group.sendRequest('b', 'r0');
    const isFirst = (body: { sequence: number }): boolean => body.sequence === 1;
    group.settle(({ to, message }) => !(to === 'r2' && message.type === 'commit' && isFirst(message)));
    expect(getSlotPhase(group.state('r2'), group.state('r2').slots[2])).toBe(3);
    expect(group.state('r2').executed).toBe(0);
    group.advanceTime(400);
    expect(group.state('r2').executed).toBe(2);
  });

  it('the primary collects new requests into one batch while its pipeline of uncommitted batches is full', () => {
    const group = new PbftCluster(4, { requestsPerBatchMax: 3, pipelineMax: 1 });
    for (const client of ['a', 'b', 'c', 'd', 'e']) group.sendRequest(client, 'r0');
    group.settle();
    expect(group.state('r1').slots[1]?.batch).toHaveLength(1);
    expect(group.state('r1').slots[2]?.batch).toHaveLength(3);
    expect(group.state('r1').slots[3]?.batch).toHaveLength(1);
    expect(group.executed()).toEqual([3, 3, 3, 3]);
  });

  it.each([5, 6, 7, 10])('a group of %i replicas makes progress only while a quorum is running', (count) => {
    const group = new PbftCluster(count);
    const { quorum } = group.state('r0').group;
    for (const id of group.ids.slice(quorum)) group.crash(id);
    group.orderRequests(2, 'r0');
    expect(group.executed().slice(0, quorum)).toEqual(Array.from({ length: quorum }, () => 2));
    group.crash(`r${quorum - 1}`);
    group.orderRequests(1, 'r0');
    expect(group.state('r0').executed).toBe(2);
  });
});

describe('a Byzantine replica', () => {
  const batch = [makeRequest('a', 1)];
  const setUp = (): PbftCluster => {
    const group = new PbftCluster();
    group.markByzantine('r0');
    return group;
  };

  it('cannot get two batches prepared at one sequence number by equivocating as primary', () => {
    const group = setUp();
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, batch), 'r1');
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, [makeRequest('b', 1)]), 'r2', 'r3');
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, batch), 'r2', 'r3');
    group.settle();
    expect(group.notes.filter(({ code }) => code === 'conflicting-pre-prepare')).toEqual(
      ['r2', 'r3'].map((node) => ({
        node,
        code: 'conflicting-pre-prepare',
        data: { view: 0, sequence: 1, from: 'r0' },
      })),
    );
    expect(group.state('r1').slots[1]?.prepared).toBeNull();
    expect(group.state('r2').slots[1]?.prepared).not.toBeNull();
  });

  it.each([
    ['signed by a backup', makePrePrepare('r2', 0, 1, batch)],
    ['for another view', makePrePrepare('r1', 1, 1, batch)],
    [
      'below the low watermark',
      {
        ...makePrePrepare('r0', 0, 1, batch),
        prePrepare: {
          ...makePrePrepare('r0', 0, 1, batch).prePrepare,
          body: { ...makeProposal(0, 1, batch), sequence: 0 },
        },
      },
    ],
    ['above the high watermark', makePrePrepare('r0', 0, 9, batch)],
    [
      'whose batch does not match its digest',
      { ...makePrePrepare('r0', 0, 1, batch), batch: [makeRequest('b', 1)] },
    ],
  ])('cannot get a PRE-PREPARE %s accepted', (_what, message) => {
    const group = setUp();
    group.sendFrom('r0', message, 'r1', 'r2', 'r3');
    group.settle();
    for (const id of ['r1', 'r2', 'r3'])
      expect(Object.values(group.state(id).slots).map(({ accepted }) => accepted)).toEqual([]);
  });

  it.each([
    ['from the primary, whose pre-prepare already counts,', makePrepare('r0', makeProposal(0, 1, batch))],
    ['from a non-replica', makePrepare('x', makeProposal(0, 1, batch))],
    ['for another batch', makePrepare('r3', makeProposal(0, 1, [makeRequest('b', 1)]))],
    ['for another view', makePrepare('r3', makeProposal(1, 1, batch))],
    ['for another sequence number', makePrepare('r3', makeProposal(0, 2, batch))],
  ])('cannot make a PREPARE %s count towards the quorum', (_what, invalidPrepare) => {
    const group = setUp();
    group.markByzantine('r3');
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, batch), 'r1', 'r2');
    group.sendFrom('r3', { type: 'prepare', prepare: invalidPrepare }, 'r1');
    group.sendFrom('r0', { type: 'prepare', prepare: invalidPrepare }, 'r1');
    group.settle(({ from, to }) => !(from === 'r2' && to === 'r1'));
    expect(group.state('r1').slots[1]?.prepared).toBeNull();
    group.sendFrom('r2', { type: 'prepare', prepare: makePrepare('r2', makeProposal(0, 1, batch)) }, 'r1');
    expect(group.state('r1').slots[1]?.prepared).not.toBeNull();
  });

  it('cannot complete a commit quorum with repeated, mismatched or non-replica COMMIT messages', () => {
    const group = setUp();
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, batch), 'r1', 'r2', 'r3');
    group.settle(({ to, message }) => !(to === 'r1' && message.type === 'commit'));
    const commit = { type: 'commit', ...makeProposal(0, 1, batch) } as const;
    for (let i = 0; i < 3; i++) group.sendFrom('r0', commit, 'r1');
    group.sendFrom('x', commit, 'r1');
    group.sendFrom('r2', { ...commit, digest: computeBatchDigest([makeRequest('b', 1)]) }, 'r1');
    expect(group.state('r1').executed).toBe(0);
    group.sendFrom('r2', commit, 'r1');
    expect(group.state('r1').executed).toBe(1);
  });
});
