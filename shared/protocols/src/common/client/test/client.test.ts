import { createStore, encodeOperation } from '@quorate/runtime/store';
import { maxFrameBytes } from '@quorate/runtime/wire';
import { describe, expect, it } from 'vitest';
import { ProcessHarness } from '../../../../testing/index.js';
import { chooseSessionId, decodeLogCommand, decodeResult, encodeEnvelope } from '../../../commands/index.js';
import type { Effect, Process } from '../../../core/index.js';
import { encodeValue } from '../../../encoding/index.js';
import type { RaftMessage } from '../../../raft/messages.js';
import { parseOptions, type RaftOptions } from '../../../raft/options.js';
import {
  createServer,
  electAsLeader,
  getSentMessages,
  makeAppendEntries,
  RaftCluster,
} from '../../../raft/test/index.js';
import { leaderBasedClientProcess } from '../client.js';
import type { ClientState } from '../client-state.js';
import type { ClientRequests, ClientResponse } from '../messages.js';

/** The client state machine under test, typed with Raft's messages and options. */
const client: Process<ClientState, RaftMessage, RaftOptions> = leaderBasedClientProcess;
const voters = ['s1', 's2', 's3'];
const operation = Uint8Array.of(1, 2, 3);
const firstIncarnationBase = 2 ** 32;

/** A test harness that feeds events to a client on node `self` and returns the resulting effects. */
class Client extends ProcessHarness<ClientState, RaftMessage> {
  #nextRequest = 1;

  constructor(self = 'z', options: Partial<RaftOptions> = {}, incarnation?: number) {
    const values = incarnation === undefined ? {} : { incarnation };
    super(client, { self, voters, options: parseOptions(options), disk: { values } });
    this.boot();
  }

  write(bytes: Uint8Array = operation): Effect<RaftMessage>[] {
    return this.step({ type: 'propose', request: this.#nextRequest++, operation: bytes });
  }

  read(): Effect<RaftMessage>[] {
    return this.step({ type: 'read', request: this.#nextRequest++, operation });
  }

  receive(leader: string | null, ...responses: readonly ClientResponse[]): Effect<RaftMessage>[] {
    return this.deliver(leader ?? 's1', { type: 'clientResponses', applied: 0, leader, responses });
  }
}

const requestsIn = (effects: readonly Effect<RaftMessage>[]) =>
  getSentMessages(effects).flatMap(({ to, message }) =>
    message.type === 'clientRequests' ? message.requests.map((request) => ({ to, ...request })) : [],
  );
const sequencesIn = (effects: readonly Effect<RaftMessage>[]) =>
  requestsIn(effects).map(({ body }) => {
    const command = decodeLogCommand(body);
    return command && [command.sequence, command.firstUnanswered];
  });
const ok = (request: number, result: Uint8Array): ClientResponse => ({ request, status: 'ok', result });
/** Returns the encoded store response for a successful command whose result is the single byte `byte`. */
const answered = (byte: number) => Uint8Array.of(0x92, 1, 0xc4, 1, byte);
const expired = Uint8Array.of(0x92, 2, 9);

/** Creates a client that has  completed one write. */
const ready = (self = 'z', options: Partial<RaftOptions> = {}) => {
  const client = new Client(self, options);
  client.write();
  client.receive('s1', ok(firstIncarnationBase + 1, answered(0)));
  return client;
};

describe('the client of a leader-based protocol (Raft dissertation, sections 6.2 and 6.3)', () => {
  it('sends nothing until its restart counter is on disk', () => {
    const client = new Client();
    const effects = client.write();
    expect(effects.filter(({ type }) => type === 'send')).toEqual([
      {
        type: 'send',
        to: 's1',
        instance: 'server',
        message: {
          type: 'clientRequests',
          client: 'z',
          hops: 0,
          configuration: { term: 0, index: 0 },
          requests: [
            {
              request: firstIncarnationBase + 1,
              mode: 'write',
              body: encodeEnvelope({
                client: 'z',
                session: chooseSessionId(1, 1),
                sequence: 1,
                firstUnanswered: 1,
                operation,
              }),
            },
          ],
        },
        after: 1,
      },
    ]);
  });

  it('ignores responses to requests from before a restart, because it uses new request ids', () => {
    const client = new Client('z', {}, 6);
    expect(requestsIn(client.write())[0]?.request).toBe(7 * firstIncarnationBase + 1);
    expect(client.receive('s1', ok(firstIncarnationBase + 1, answered(0)))).toEqual([]);
  });

  it('numbers its writes consecutively and includes the lowest unanswered number in each', () => {
    const client = ready();
    expect(sequencesIn(client.write())).toEqual([[2, 2]]);
    expect(sequencesIn(client.write())).toEqual([[3, 2]]);
    expect(client.receive('s1', ok(firstIncarnationBase + 2, answered(7)))).toEqual([
      { type: 'reply', request: 2, result: Uint8Array.of(7) },
    ]);
    expect(sequencesIn(client.write())).toEqual([[4, 3]]);
  });

  it('sends reads unchanged and without a session', () => {
    const client = new Client();
    expect(requestsIn(client.read())).toEqual([
      { to: 's1', request: firstIncarnationBase + 1, mode: 'read', body: operation },
    ]);
    const result = Uint8Array.of(5);
    expect(client.receive('s1', ok(firstIncarnationBase + 1, result))).toEqual([
      { type: 'reply', request: 1, result },
    ]);
  });

  it('contacts the server on its own node until it learns which server is the leader', () => {
    const client = new Client('s3');
    expect(requestsIn(client.read())[0]?.to).toBe('s3');
    expect(
      requestsIn(client.receive('s2', { request: firstIncarnationBase + 1, status: 'retry' }))[0]?.to,
    ).toBe('s2');
    expect(requestsIn(client.read())[0]?.to).toBe('s2');
  });

  it('retries at other servers after short, bounded delays while there is no leader', () => {
    const client = new Client();
    client.read();
    const targets = [];
    for (const waitMs of [50, 50, 50, 100, 100, 100]) {
      expect(
        getSentMessages(client.receive(null, { request: firstIncarnationBase + 1, status: 'retry' })),
      ).toEqual([]);
      expect(getSentMessages(client.fire('retry', waitMs - 1))).toEqual([]);
      targets.push(...requestsIn(client.fire('retry', 1)).map(({ to }) => to));
    }
    expect(new Set(targets).size).toBeGreaterThan(1);
  });

  it('resends an unanswered write to another server with the same sequence number and a growing delay', () => {
    const client = ready();
    expect(requestsIn(client.write())[0]?.to).toBe('s1');
    const again = client.fire('retry', 250);
    expect(requestsIn(again)[0]).toMatchObject({ to: 's2', request: firstIncarnationBase + 2 });
    expect(sequencesIn(again)).toEqual([[2, 2]]);
    expect(getSentMessages(client.fire('retry', 250))).toEqual([]);
    expect(requestsIn(client.fire('retry', 250))[0]?.to).toBe('s3');
  });

  it('does not contact a server to which it has no link while another is connected', () => {
    const client = new Client();
    client.peerUp('s2');
    const targets = requestsIn(client.read()).map(({ to }) => to);
    for (let i = 0; i < 6; i++) {
      client.receive(null, { request: firstIncarnationBase + 1, status: 'retry' });
      targets.push(...requestsIn(client.fire('retry', 100)).map(({ to }) => to));
    }
    expect(targets.length).toBeGreaterThan(4);
    expect(new Set(targets)).not.toContain('s3');
    expect(new Set(targets)).toContain('s2');
  });

  it('does not increase its retry backoff when a server responds `retry`', () => {
    const client = new Client();
    client.read();
    for (let i = 0; i < 8; i++) {
      client.receive(null, { request: firstIncarnationBase + 1, status: 'retry' });
      client.fire('retry', 100);
    }
    expect(requestsIn(client.fire('retry', 250))).toHaveLength(1);
  });

  it('resends immediately when the link to its server goes down', () => {
    const client = ready();
    client.write();
    const effects = client.peerDown('s1');
    expect(requestsIn(effects)).toMatchObject([{ to: 's2', request: firstIncarnationBase + 2 }]);
  });

  it('ignores a duplicate response', () => {
    const client = ready();
    client.write();
    client.receive('s1', ok(firstIncarnationBase + 2, answered(7)));
    expect(client.receive('s1', ok(firstIncarnationBase + 2, answered(7)))).toEqual([]);
  });

  it('resends a request after a delay when the leader is busy', () => {
    const client = ready();
    client.write();
    expect(
      client.receive('s1', { request: firstIncarnationBase + 2, status: 'busy' }).map(({ type }) => type),
    ).toEqual(['setTimer']);
    expect(sequencesIn(client.fire('retry', 250))).toEqual([[2, 2]]);
  });

  it('retries a request that was refused as `busy` as soon as another request completes', () => {
    const client = ready();
    for (let i = 0; i < 3; i++) client.write();
    const busy = (n: number): ClientResponse => ({ request: firstIncarnationBase + n, status: 'busy' });
    expect(getSentMessages(client.receive('s1', busy(3), busy(4)))).toEqual([]);
    expect(sequencesIn(client.receive('s1', ok(firstIncarnationBase + 2, answered(0))))).toEqual([[3, 3]]);
    expect(sequencesIn(client.receive('s1', ok(firstIncarnationBase + 3, answered(0))))).toEqual([[4, 4]]);
  });

  it('fails requests beyond its pending request limit with a `busy` error', () => {
    const client = ready('z', { clientRequestsMax: 2 });
    client.write();
    client.write();
    expect(client.write()).toEqual([{ type: 'refuse', request: 4, error: 'busy' }]);
  });

  it('refuses an oversized command immediately', () => {
    const client = ready('z', { commandBytesMax: 1_024 });
    expect(client.write(new Uint8Array(1_025))).toEqual([{ type: 'refuse', request: 2, error: 'too-large' }]);
  });

  it('fails a request at its deadline and stops resending it', () => {
    const client = ready('z', { requestTimeoutMs: 5_000 });
    client.write();
    const effects = client.fire('retry', 5_000);
    expect(effects).toContainEqual({ type: 'refuse', request: 2, error: 'timeout' });
    expect(getSentMessages(effects)).toEqual([]);
    expect(sequencesIn(client.write())).toEqual([[3, 3]]);
  });

  it('moves to another server after a request reaches its deadline', () => {
    const client = new Client('z', { requestTimeoutMs: 5_000, retryMinMs: 1_250, retryMaxMs: 5_000 });
    const requests = [client.read(), client.fire('retry', 1_250), client.fire('retry', 2_500)].flatMap(
      requestsIn,
    );
    expect(requests.map(({ to }) => to)).toEqual(['s1', 's2', 's3']);
    client.fire('retry', 1_250);
    expect(requestsIn(client.read())[0]?.to).not.toBe('s3');
  });

  it('batches the requests that queue up while too many messages are in flight', () => {
    const client = ready();
    const counts = Array.from({ length: 10 }, () => requestsIn(client.write()).length);
    expect(counts).toEqual([1, 1, 1, 1, 0, 0, 0, 0, 0, 0]);
    const effects = client.receive('s1', ok(firstIncarnationBase + 2, answered(1)));
    expect(getSentMessages(effects)).toHaveLength(1);
    expect(requestsIn(effects)).toHaveLength(6);
  });

  it('fails the commands that it has already sent when its session expires', () => {
    const client = ready();
    for (let i = 0; i < 6; i++) client.write();
    const effects = client.receive('s1', ok(firstIncarnationBase + 2, expired));
    expect(effects.filter(({ type }) => type === 'refuse')).toEqual(
      [2, 3, 4, 5].map((request) => ({ type: 'refuse', request, error: 'session-expired' })),
    );
    expect(sequencesIn(effects)).toEqual([
      [1, 1],
      [2, 1],
    ]);
  });

  it('ignores a response from a non-voter', () => {
    const client = ready();
    client.write();
    const responses = [ok(firstIncarnationBase + 2, answered(7))];
    const message: RaftMessage = { type: 'clientResponses', applied: 0, leader: 's3', responses };
    expect(client.step({ type: 'deliver', from: 'y', message })).toEqual([]);
    expect(client.state.leader).toBe('s1');
    expect(client.receive('s1', ok(firstIncarnationBase + 2, answered(8)))).toEqual([
      { type: 'reply', request: 2, result: Uint8Array.of(8) },
    ]);
  });

  it('accepts a response from the voter on its own node', () => {
    const client = new Client('s3');
    client.read();
    const message: RaftMessage = {
      type: 'clientResponses',
      applied: 0,
      leader: 's3',
      responses: [ok(firstIncarnationBase + 1, Uint8Array.of(5))],
    };
    expect(client.step({ type: 'deliver', from: 's3', message })).toEqual([
      { type: 'reply', request: 1, result: Uint8Array.of(5) },
    ]);
  });

  it('fails a request with a `bad-command` error when its result is malformed', () => {
    const client = ready();
    client.write();
    expect(client.receive('s1', ok(firstIncarnationBase + 2, Uint8Array.of(0xc1)))).toEqual([
      { type: 'refuse', request: 2, error: 'bad-command' },
    ]);
  });
});

describe('client requests at a Raft server', () => {
  const message = (hops: number): ClientRequests => ({
    type: 'clientRequests',
    client: 'z',
    hops,
    configuration: { term: 0, index: 0 },
    requests: [{ request: 5, mode: 'write', body: operation }],
  });
  const retry = (leader: string | null) => ({
    to: 'z',
    message: { type: 'clientResponses', applied: 0, leader, responses: [{ request: 5, status: 'retry' }] },
  });
  const accepted = { type: 'appendEntriesResponse', success: true, term: 1, round: 0 } as const;
  const heartbeat = makeAppendEntries([]);

  it('a follower forwards requests to the leader and increments the hop count', () => {
    const server = createServer();
    server.deliver('d', heartbeat);
    expect(getSentMessages(server.deliver('z', message(0)))).toEqual([{ to: 'd', message: message(1) }]);
    expect(getSentMessages(server.deliver('c', message(2)))).toEqual([retry('d')]);
  });

  it('a follower responds `retry` if it knows no leader or is not connected to the leader', () => {
    const server = createServer();
    expect(getSentMessages(server.deliver('z', message(0)))).toEqual([retry(null)]);
    server.deliver('d', heartbeat);
    expect(server.step({ type: 'peerDown', peer: 'd' })).toEqual([]);
    expect(getSentMessages(server.deliver('z', message(0)))).toEqual([retry(null)]);
  });

  it('a leader responds `busy` to requests beyond its pending request limit', () => {
    const server = electAsLeader(createServer({}, { pendingRequestsMax: 64 }));
    const requests = Array.from({ length: 34 }, (_, i) => ({
      request: i + 1,
      mode: 'write' as const,
      body: operation,
    }));
    const effects = server.deliver('z', { ...message(0), requests });
    expect(getSentMessages(effects).filter(({ to }) => to === 'z')).toEqual([
      {
        to: 'z',
        message: {
          type: 'clientResponses',
          applied: 0,
          leader: 'a',
          responses: [
            { request: 33, status: 'busy' },
            { request: 34, status: 'busy' },
          ],
        },
      },
    ]);
    expect(server.state.log.entries).toHaveLength(33);
  });

  it('a leader responds `busy` to writes while it holds too many uncommitted bytes', () => {
    const server = electAsLeader(createServer({}, { uncommittedBytesMax: 1_024 }));
    for (const from of ['b', 'c']) server.deliver(from, { ...accepted, matchIndex: 1 });
    const ask = (request: number) => {
      const requests = [{ request, mode: 'write' as const, body: new Uint8Array(400) }];
      const effects = server.deliver('z', { ...message(0), requests });
      return getSentMessages(effects).flatMap((to) =>
        to.message.type === 'clientResponses' ? to.message.responses : [],
      );
    };
    expect([1, 2].map(ask)).toEqual([[], []]);
    expect(ask(3)).toEqual([{ request: 3, status: 'busy' }]);
    for (const from of ['b', 'c']) server.deliver(from, { ...accepted, matchIndex: 3 });
    server.completeWrite(server.state.durability.lastWrite);
    expect(server.state.commitIndex).toBe(3);
    expect(ask(3)).toEqual([]);
  });

  it('a leader splits large responses across several messages, in order', () => {
    const server = electAsLeader(createServer());
    server.deliver('b', { ...accepted, matchIndex: 1 });
    server.deliver('c', { ...accepted, matchIndex: 1 });
    const requests = Array.from({ length: 256 }, (_, i) => ({
      request: i + 1,
      mode: 'write' as const,
      body: operation,
    }));
    server.deliver('z', { ...message(0), requests });
    const outcomes = requests.map(({ request }) => ({
      index: request + 1,
      result: new Uint8Array(request === 7 ? 300 * 1024 : 16 * 1024),
    }));
    const effects = server.step({ type: 'executed', outcomes, digest: '' });
    const answers = getSentMessages(effects).flatMap(({ to, message: answer }) =>
      to === 'z' && answer.type === 'clientResponses' ? [answer] : [],
    );
    expect(answers.flatMap(({ responses }) => responses.map(({ request }) => request))).toEqual(
      requests.map(({ request }) => request),
    );
    expect(answers.every(({ responses }) => responses.length > 0)).toBe(true);
    const bytes = answers.map((body) => encodeValue(body).length).toSorted((a, b) => b - a);
    expect(bytes[0]).toBeLessThan(maxFrameBytes / 2);
    expect(bytes[1]).toBeLessThan(160 * 1024);
  });
});

describe('exactly-once execution', () => {
  it('executes a command once when its leader crashes before responding and the client retries', () => {
    const cluster = new RaftCluster(3, {}, { createStore });
    const client = new Client();
    /** Relays messages between the client and the servers until none are left. */
    const carry = (
      effects: readonly Effect<RaftMessage>[],
      deliversResponses = true,
    ): Effect<RaftMessage>[] => {
      const seen: Effect<RaftMessage>[] = [];
      let current = effects;
      for (;;) {
        seen.push(...current);
        for (const { to, message } of getSentMessages(current))
          cluster.step(to, { type: 'deliver', from: 'z', message });
        cluster.settle();
        const replies = cluster.clientMessages
          .splice(0)
          .filter(({ message }) => message.type === 'clientResponses');
        if (!deliversResponses || replies.length === 0) return seen;
        current = replies.flatMap((reply) =>
          client.step({ type: 'deliver', from: 's1', message: reply.message }),
        );
      }
    };
    cluster.elect('s1');
    const put = (value: number) => encodeOperation({ op: 'put', path: '/a', value });
    expect(carry(client.write(put(1))).some(({ type }) => type === 'reply')).toBe(true);
    // The command commits everywhere, but the leader crashes before its response is delivered.
    carry(client.write(put(2)), false);
    cluster.crash('s1');
    cluster.elect('s2');
    const results = carry(client.fire('retry', 250)).flatMap((effect) =>
      effect.type === 'reply' ? [decodeResult(effect.result)] : [],
    );
    expect(results).toMatchObject([{ ok: true, op: 'put', version: 2 }]);
    const duplicates = cluster.node('s2').committed.filter((command) => {
      const logged = command === null ? null : decodeLogCommand(command);
      return logged?.sequence === 2;
    });
    expect(duplicates).toHaveLength(2);
    const found = cluster.node('s2').store.query(encodeOperation({ op: 'get', path: '/a' }));
    expect(decodeResult(found)).toMatchObject({ value: 2, version: 2 });
  });
});
