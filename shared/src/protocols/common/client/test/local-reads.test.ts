import { describe, expect, test } from 'vitest';
import { extractSentMessages, ProcessHarness } from '../../../../../testing/index.js';
import type { Effect } from '../../../../core/index.js';
import { encodeAnswer, encodeOperation } from '../../../../store/index.js';
import { parseOptions } from '../../../zab/options.js';
import { leaderBasedClientProcess } from '../client.js';
import type { ClientState } from '../client-state.js';
import type { ClientMessage, ClientResponse } from '../messages.js';

type Client = ProcessHarness<ClientState, ClientMessage>;

const get = encodeOperation({ op: 'get', path: '/x' });
const result = new Uint8Array();

/**
 * Creates a client whose reads may be answered by any server, not only the leader. Pass `a` as `self` for a
 * node that also runs a server, or `z` for one that does not.
 */
function client(self: string, ...linked: readonly string[]): Client {
  const harness = new ProcessHarness<ClientState, ClientMessage>(leaderBasedClientProcess, {
    self,
    options: parseOptions({ localReads: true }),
  });
  harness.start(...linked);
  return harness;
}

let requests = 0;
const read = (of: Client, operation = get): Effect<ClientMessage>[] =>
  of.step({ type: 'read', request: ++requests, operation });

/**
 * Describes each read that the effects send. `a` means a read sent to `a` as the leader. `a 5` means that
 * server `a` may answer the read itself once it has applied index 5.
 */
const readTargets = (effects: readonly Effect<ClientMessage>[]): readonly string[] =>
  extractSentMessages(effects).flatMap(([to, message]) =>
    message.type === 'clientRequests' ? [`${to} ${message.seen ?? ''}`.trim()] : [],
  );

function answer(of: Client, from: string, applied: number, given: Uint8Array | 'retry' = result) {
  const request = of.state.requests[0]?.id ?? 0;
  const response: ClientResponse =
    given === 'retry' ? { request, status: given } : { request, status: 'ok', result: given };
  return of.deliver(from, { type: 'clientResponses', leader: 'b', applied, responses: [response] });
}

describe('a client with local reads (reads that any server may answer)', () => {
  test('sends its first read to the leader and later reads to the server on its own node', () => {
    const a = client('a', 'b', 'c');
    expect(readTargets(read(a))).toEqual(['a']);
    answer(a, 'b', 5);
    expect(readTargets(read(a))).toEqual(['a 5']);
    answer(a, 'a', 7);
    expect(readTargets(read(a))).toEqual(['a 7']);
  });

  test('requires local reads to reflect its own writes', () => {
    const a = client('a', 'b', 'c');
    read(a);
    answer(a, 'b', 5);
    a.propose(++requests, 'x');
    answer(a, 'b', 7, encodeAnswer({ kind: 'opened', session: 7 }));
    answer(a, 'b', 8, encodeAnswer({ kind: 'result', result }));
    expect(readTargets(read(a))).toEqual(['a 8']);
  });

  test('falls back to the leader if the local server is behind or does not respond', () => {
    const a = client('a', 'b', 'c');
    read(a);
    answer(a, 'b', 5);
    read(a);
    expect(readTargets(answer(a, 'a', 4, 'retry'))).toEqual(['b']);
    answer(a, 'b', 6);
    expect(readTargets(read(a))).toEqual(['a 6']);
    expect(readTargets(a.fire('retry', a.state.options.retryMinMs))).toEqual(['b']);
  });

  test('never lowers the minimum log index that its reads must reflect', () => {
    const a = client('a', 'b', 'c');
    for (const applied of [5, 3]) {
      read(a);
      answer(a, 'b', applied);
    }
    expect(readTargets(read(a, Uint8Array.of(0xc1)))).toEqual(['a 5']);
  });

  test('retries each local read on its own schedule', () => {
    const a = client('a', 'b', 'c');
    read(a);
    answer(a, 'b', 5);
    read(a);
    expect(readTargets(a.fire('retry', a.state.options.retryMinMs - 1))).toEqual([]);
    expect(readTargets(answer(a, 'a', 4, 'retry'))).toEqual(['b']);
  });

  test('extracts the read’s result from a response that also carries watch events', () => {
    const a = client('a', 'b', 'c');
    read(a);
    answer(a, 'b', 5);
    read(a);
    const update = { sessionMs: 0, events: [[1, 2, 3]] } as const;
    expect(answer(a, 'a', 5, encodeAnswer({ kind: 'result', result, update }))).toMatchObject([
      { type: 'notify' },
      { type: 'reply', result },
    ]);
  });

  test('reads from the leader unless local reads are enabled', () => {
    const a: Client = new ProcessHarness(leaderBasedClientProcess, { options: parseOptions({}) });
    a.start('b', 'c');
    read(a);
    answer(a, 'b', 5);
    expect(readTargets(read(a))).toEqual(['b']);
  });

  test('sends a `sync` operation to the leader instead of the local server', () => {
    const a = client('a', 'b', 'c');
    read(a);
    answer(a, 'b', 5);
    expect(readTargets(read(a, encodeOperation({ op: 'sync', path: '/' })))).toEqual(['b']);
  });

  test('sends all local reads to the same reachable server if its own node runs no server', () => {
    const z = client('z', 'c');
    read(z);
    answer(z, 'c', 5);
    expect(readTargets(read(z))).toEqual(['c 5']);
    // The client's own node now runs a server.
    z.deliver('z', { type: 'clientResponses', leader: 'b', applied: 9, responses: [] });
    expect(readTargets(read(z))).toEqual(['z 5']);
  });

  test('sends local reads while writes are still unanswered', () => {
    const a = client('a', 'b', 'c');
    read(a);
    answer(a, 'b', 5);
    for (let i = 0; i < 10; i++) a.propose(++requests, 'x');
    expect(readTargets(read(a))).toEqual(['a 5']);
  });
});
