import { describe, expect, it } from 'vitest';
import { encodeTestPayload, ProcessHarness } from '../../../testing/index.js';
import type { Effect } from '../../core/index.js';
import { maxReplyBytes, maxTrackedClients, type PbftMessage, type Request } from '../messages.js';
import { type PbftOptions, parseOptions } from '../options.js';
import { pbftReplica } from '../replica.js';
import type { PbftState } from '../state.js';
import { formatEffectsCompactly, makePrePrepare, makeRequest, PbftCluster } from './index.js';

const all = ['r0', 'r1', 'r2', 'r3'];

describe('a replica that handles client requests', () => {
  it('resends the cached reply for a repeated request without executing it again', () => {
    const group = new PbftCluster();
    const asked = group.sendRequest('client', 'r0');
    group.settle();
    group.sendFrom('client', { type: 'request', request: asked }, ...all);
    group.settle();
    expect(group.executed()).toEqual([1, 1, 1, 1]);
    expect(group.replies).toHaveLength(8);
  });

  it('orders an executed request again when a backup has lost its cached reply', () => {
    const group = new PbftCluster(4, { oneEntryPerCommand: false });
    const asked = group.sendRequest('client', 'r0');
    group.settle();
    for (let i = 0; i < 3; i++) {
      group.sendFrom('r3', { type: 'request', request: asked }, 'r0');
      group.settle();
    }
    expect(group.executed()).toEqual([2, 2, 2, 2]);
    expect(group.replies).toHaveLength(8);
  });

  it('does not order a replayed request that is older than its client’s latest', () => {
    const group = new PbftCluster();
    const first = group.sendRequest('client', 'r0');
    group.settle();
    group.orderRequests(1, 'r0');
    group.sendFrom('r3', { type: 'request', request: first }, 'r0');
    group.settle();
    expect(group.executed()).toEqual([2, 2, 2, 2]);
  });

  it('does not start a view change over a request that is older than its client’s latest', () => {
    const group = new PbftCluster();
    const first = group.sendRequest('client', 'r0');
    group.settle();
    group.orderRequests(3, 'r0');
    // After the restart r3 has the checkpoint but no cached replies.
    group.crash('r3');
    group.restart('r3');
    group.advanceTime(1_000);
    expect(group.executed()).toEqual([4, 4, 4, 4]);
    for (const each of ['client', 'r2']) group.sendFrom(each, { type: 'request', request: first }, 'r3');
    group.advanceTime(10_000);
    expect(group.state('r3').waiting).toEqual([]);
    expect(group.ids.map((id) => group.state(id).view)).toEqual([0, 0, 0, 0]);
  });

  it('keeps only a limited number of pending requests per client, preferring the newest', () => {
    const group = new PbftCluster(4, { pipelineMax: 1 });
    for (let i = 0; i < 100; i++) group.sendRequest('flooder', 'r1');
    const numbers = group.state('r1').waiting.map(({ request }) => request.body.number);
    // The first request stays because the view timer is running for it.
    expect(numbers).toEqual([1, 94, 95, 96, 97, 98, 99, 100]);
    group.sendFrom('flooder', { type: 'request', request: makeRequest('flooder', 5) }, 'r1');
    expect(group.state('r1').waiting).toHaveLength(8);
    expect(group.state('r1').waiting[1]?.request.body.number).toBe(94);
    group.sendRequest('client', 'r1');
    expect(group.state('r1').waiting.at(-1)?.request.signer).toBe('client');
  });

  it('evicts a client’s lowest-numbered pending request regardless of arrival order', () => {
    const group = new PbftCluster();
    const asks = (...numbers: readonly number[]): readonly number[] => {
      for (const number of numbers)
        group.sendFrom('c', { type: 'request', request: makeRequest('c', number) }, 'r1');
      return group.state('r1').waiting.map((waiting) => waiting.request.body.number);
    };
    expect(asks(1, 9, 3, 4, 5, 6, 7, 8, 10)).toEqual([1, 9, 4, 5, 6, 7, 8, 10]);
    // The view timer no longer runs for the first request.
    group.fire('r1', 'view');
    expect(asks(11)).toEqual([9, 4, 5, 6, 7, 8, 10, 11]);
  });

  it('keeps other clients’ pending requests when one client’s request is executed', () => {
    const group = new PbftCluster();
    group.sendFrom('a', { type: 'request', request: makeRequest('a', 1) }, 'r1');
    group.inFlight.length = 0;
    group.sendFrom('c', { type: 'request', request: makeRequest('c', 5) }, 'r0');
    group.settle();
    expect(group.state('r1').waiting.map((waiting) => waiting.request.signer)).toEqual(['a']);
  });

  it('distinguishes two clients’ requests with the same number after a view change', () => {
    const group = new PbftCluster();
    const backups = ['r1', 'r2', 'r3'];
    group.sendFrom('a', { type: 'request', request: makeRequest('a', 1) }, 'r0');
    group.settle(({ message }) => message.type !== 'commit');
    group.crash('r0');
    group.sendFrom('b', { type: 'request', request: makeRequest('b', 1) }, ...backups);
    for (const id of backups) group.fire(id, 'view');
    group.settle();
    expect(backups.map((id) => group.state(id).executed)).toEqual([2, 2, 2]);
  });

  it('does not let a client force a view change with requests that the primary dropped or considers stale', () => {
    const group = new PbftCluster(4, { pipelineMax: 1 });
    const asks = (first: number, count: number, ...to: readonly string[]): void => {
      for (let number = first; number < first + count; number++)
        group.sendFrom('byzantine', { type: 'request', request: makeRequest('byzantine', number) }, ...to);
    };
    // The client's quota at the primary is full when the backups forward its last request.
    asks(1, 9, 'r0');
    asks(10, 1, 'r1', 'r2', 'r3');
    group.advanceTime(3_000);
    expect(group.executed()).toEqual([8, 8, 8, 8]);
    // The backups' forwarded copies of this request are lost, and it later becomes stale.
    asks(11, 1, 'r1', 'r2', 'r3');
    group.settle(({ message }) => message.type !== 'request');
    for (let number = 12; number < 30; number++) {
      asks(number, 1, 'r0');
      group.settle();
    }
    group.advanceTime(3_000);
    expect(group.ids.map((id) => group.state(id).view)).toEqual([0, 0, 0, 0]);
  });

  it('drops new requests when the pending queue is full', () => {
    const group = new PbftCluster(4, { pendingRequestsMax: 128 });
    for (let i = 0; i < 150; i++) group.sendRequest(`c${i}`, 'r2');
    expect(group.state('r2').waiting).toHaveLength(128);
    expect(group.nodesThatNoted('request-refused')).toHaveLength(22);
    const data = { client: 'c128', number: 129, waiting: 128 };
    expect(group.notes[0]).toEqual({ node: 'r2', code: 'request-refused', data });
    // The backup does not forward the requests that it dropped.
    expect(group.inFlightOfType('request')).toHaveLength(128);
  });

  it('accepts a request only from its client or from a replica that forwards it', () => {
    const group = new PbftCluster();
    group.sendFrom('stranger', { type: 'request', request: makeRequest('client', 1) }, 'r0');
    expect(group.state('r0').waiting).toEqual([]);
    group.sendFrom('r2', { type: 'request', request: makeRequest('client', 1) }, 'r0');
    group.settle();
    expect(group.executed()).toEqual([1, 1, 1, 1]);
  });

  it('limits a batch by its size in bytes, but proposes a single larger request', () => {
    const group = new PbftCluster(4, { requestsPerBatchMax: 8, bytesPerBatchMax: 1_024, pipelineMax: 1 });
    for (const [i, bytes] of [1, 300, 300, 2_000].entries())
      group.sendFrom(`c${i}`, { type: 'request', request: makeRequest(`c${i}`, 1, 'x'.repeat(bytes)) }, 'r0');
    const sizes: number[] = [];
    group.settle(({ to, message }) => {
      if (to === 'r1' && message.type === 'prePrepare') sizes.push(message.batch.length);
      return true;
    });
    expect(sizes).toEqual([1, 2, 1]);
  });
});

describe('a backup that handles client requests', () => {
  const effectsOf = (group: PbftCluster, from: string, asked: Request): readonly string[] =>
    formatEffectsCompactly(
      group.step('r2', { type: 'deliver', from, message: { type: 'request', request: asked } }),
    );

  it('forwards a request to the primary only if it came directly from the client', () => {
    const group = new PbftCluster();
    const passedOn = 'r0 <- request, request {a 1}';
    expect(effectsOf(group, 'r1', makeRequest('a', 1))).toEqual(['view in 1000 ms']);
    expect(effectsOf(group, 'a', makeRequest('a', 1))).toEqual([passedOn]);
    expect(effectsOf(group, 'a', makeRequest('a', 1))).toEqual([passedOn]);
    expect(group.state('r2').waiting).toHaveLength(1);
  });

  it('queues requests during a view change and forwards them to the new primary', () => {
    const group = new PbftCluster();
    group.sendRequest('a', 'r1', 'r2', 'r3');
    group.fire('r2', 'view');
    expect(effectsOf(group, 'b', makeRequest('b', 1))).toEqual([]);
    for (const id of ['r1', 'r3']) group.fire(id, 'view');
    group.settle();
    expect(group.executed()).toEqual([2, 2, 2, 2]);
  });

  it('resends a cached reply only when the client itself repeats the request', () => {
    const group = new PbftCluster();
    const asked = group.sendRequest('client', 'r0');
    group.settle();
    expect(effectsOf(group, 'r1', asked)).toEqual([]);
    expect(effectsOf(group, 'client', asked)).toEqual([
      expect.stringMatching(/^client\/client <- reply, view 0, number 1, results \[\{at 0/),
    ]);
  });
});

/** A one-replica group, which executes each request as soon as its disk write completes. */
class SingleReplica extends ProcessHarness<PbftState, PbftMessage> {
  constructor(options: Partial<PbftOptions> = {}) {
    super(pbftReplica, { options: parseOptions(options), voters: ['a'] });
    this.start();
  }

  /** Delivers a request, completes the disk writes, and returns the resulting effects. */
  ask(client: string, number: number, operations = 1): Effect<PbftMessage>[] {
    const body = {
      number,
      operations: Array.from({ length: operations }, (_, i) => encodeTestPayload(`${number}/${i}`)),
    };
    this.deliver(client, { type: 'request', request: { ...makeRequest(client, number), body } });
    return this.flush();
  }

  /**
   * Supplies the store's results for the next entries, one of each given size in bytes, and returns the
   * effects.
   */
  execute(...sizes: readonly number[]): Effect<PbftMessage>[] {
    const first = this.state.appliedIndex + 1;
    const outcomes = sizes.map((size, i) => ({ index: first + i, result: new Uint8Array(size) }));
    return this.step({ type: 'executed', outcomes, digest: '' });
  }
}

const partsOf = (effects: readonly Effect<PbftMessage>[]): readonly (readonly number[])[] =>
  effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.type === 'reply'
      ? [effect.message.results.map(({ at }) => at)]
      : [],
  );

describe('a replica that replies to clients', () => {
  it('replies only after the store has returned all results of the batch', () => {
    const replica = new SingleReplica();
    replica.ask('c', 1, 3);
    expect(partsOf(replica.execute(1, 1))).toEqual([]);
    expect(replica.state).toMatchObject({ appliedIndex: 2, executed: 0 });
    expect(partsOf(replica.execute(1))).toEqual([[0, 1, 2]]);
    expect(replica.state).toMatchObject({ appliedIndex: 3, executed: 1, waiting: [] });
  });

  it('splits a reply that exceeds the message size limit', () => {
    const replica = new SingleReplica();
    const half = maxReplyBytes / 2;
    replica.ask('c', 1, 6);
    expect(partsOf(replica.execute(half, half, 1, 2 * maxReplyBytes, 1, 1))).toEqual([
      [0, 1],
      [2],
      [3],
      [4, 5],
    ]);
    replica.ask('c', 2, 2);
    expect(partsOf(replica.execute(2 * maxReplyBytes, 1))).toEqual([[0], [1]]);
  });

  it('caches each client’s own results when a batch has requests from several clients', () => {
    const replica = new SingleReplica({ pipelineMax: 1, requestsPerBatchMax: 64 });
    replica.ask('a', 1);
    for (const [client, count] of [
      ['b', 2],
      ['c', 1],
    ] as const)
      replica.ask(client, 1, count);
    replica.execute(1);
    replica.flush();
    replica.execute(10, 20, 30);
    const sizes = ['b', 'c'].map((client) =>
      replica.state.replies[client]?.results.map(({ length }) => length),
    );
    expect(sizes).toEqual([[10, 20], [30]]);
  });

  it('evicts the largest earlier reply when the reply cache exceeds its byte limit', () => {
    const replica = new SingleReplica();
    const megabyte = 1024 * 1024;
    const cachedClients = (): readonly string[] => Object.keys(replica.state.replies);
    for (const [client, number, size] of [
      ['a', 1, 4],
      ['b', 1, 2],
      ['a', 2, 2],
      ['c', 1, 4],
    ] as const) {
      replica.ask(client, number);
      replica.execute(size * megabyte);
    }
    expect([cachedClients(), replica.state.replyBytes]).toEqual([['b', 'a', 'c'], 8 * megabyte]);
    for (const client of ['d', 'e']) {
      replica.ask(client, 1);
      replica.execute(1);
    }
    expect([cachedClients(), replica.state.replyBytes]).toEqual([['b', 'a', 'd', 'e'], 4 * megabyte + 2]);
  });

  it('keeps the other clients’ cached replies when one client’s reply fills the cache', () => {
    const replica = new SingleReplica();
    replica.ask('ada', 1);
    replica.execute(100);
    replica.ask('eve', 1);
    replica.execute(9 * 1024 * 1024);
    expect(Object.keys(replica.state.replies)).toEqual(['ada', 'eve']);
    replica.ask('jun', 1);
    replica.execute(100);
    expect(Object.keys(replica.state.replies)).toEqual(['ada', 'jun']);
  });

  it('evicts the least recently active client when the reply cache exceeds its client limit', () => {
    const replica = new SingleReplica({ checkpointInterval: 256, window: 512, requestsPerBatchMax: 1 });
    replica.state.replies['silent'] = { number: 1, results: [], bytes: 0, orderedAgainIn: -1 };
    for (let i = 1; i < maxTrackedClients; i++)
      replica.state.replies[`c${i}`] = { number: 1, results: [], bytes: 0, orderedAgainIn: -1 };
    replica.ask('c1', 2);
    replica.execute(0);
    expect(Object.keys(replica.state.replies)).toHaveLength(maxTrackedClients);
    replica.ask('new', 1);
    replica.execute(0);
    const clients = Object.keys(replica.state.replies);
    expect([clients.length, clients[0], clients.at(-1)]).toEqual([maxTrackedClients, 'c2', 'new']);
  });
});

describe('a replica that converts batches to log entries', () => {
  const entriesIn = (effects: readonly Effect<PbftMessage>[]): readonly unknown[] =>
    effects.flatMap((effect) =>
      effect.type === 'commit'
        ? effect.entries.map(({ index, epoch, command }) => [index, epoch, command !== null])
        : [],
    );

  it('creates a no-op entry for a request that is older than its client’s latest', () => {
    const replica = new SingleReplica();
    expect(entriesIn(replica.ask('a', 5, 2))).toEqual([
      [1, 0, true],
      [2, 0, true],
    ]);
    replica.execute(1, 1);
    const group = new PbftCluster();
    group.orderRequests(2, 'r0');
    group.markByzantine('r0');
    group.sendFrom(
      'r0',
      makePrePrepare('r0', 0, 3, [makeRequest('client', 1), makeRequest('client', 3)]),
      'r1',
      'r2',
      'r3',
    );
    const given: unknown[] = [];
    group.onStep = (id, _event, effects) => {
      if (id === 'r1') given.push(...entriesIn(effects));
    };
    group.settle();
    expect(given).toEqual([
      [3, 0, false],
      [4, 0, true],
    ]);
    const answered = group.replies.filter(({ from }) => from === 'r1').map(({ message }) => message.number);
    expect(answered).toEqual([1, 2, 3]);
  });

  it('remembers the first log index of only the last 64 views', () => {
    const replica = new SingleReplica({ checkpointInterval: 256, window: 512 });
    const order = (view: number): void => {
      replica.state.view = view;
      replica.ask('c', replica.state.executed + 1, 2);
      replica.execute(1, 1);
    };
    for (const view of [0, 0, 3]) order(view);
    expect(replica.state.epochs).toEqual([
      [1, 0],
      [5, 3],
    ]);
    for (let view = 4; view < 66; view++) order(view);
    expect([replica.state.epochs.length, replica.state.epochs[0]]).toEqual([64, [1, 0]]);
    order(66);
    expect([replica.state.epochs.length, replica.state.epochs[0]]).toEqual([64, [5, 3]]);
  });
});
