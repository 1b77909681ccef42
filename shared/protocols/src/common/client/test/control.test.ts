import { describe, expect, it } from 'vitest';
import { ProcessHarness } from '../../../../testing/index.js';
import type { AdminAction, Effect } from '../../../core/index.js';
import { parseOptions } from '../../../raft/options.js';
import { leaderBasedClientProcess } from '../client.js';
import type { ClientState } from '../client-state.js';
import type { ClientMessage, ClientResponse } from '../messages.js';

const voters = ['s1', 's2', 's3'];
const first = { term: 0, index: 0 };

/** A test harness that feeds events to a client on node `z`, which runs no server. */
class Client extends ProcessHarness<ClientState, ClientMessage> {
  constructor(options: object = {}, values: { readonly [key: string]: unknown } = {}) {
    super(leaderBasedClientProcess, { self: 'z', voters, options: parseOptions(options), disk: { values } });
    this.boot();
  }

  control(action: AdminAction, request = 1): Effect<ClientMessage>[] {
    return this.step({ type: 'control', request, action });
  }

  answer(from: string, response: ClientResponse, leader: string | null = from): Effect<ClientMessage>[] {
    return this.deliver(from, { type: 'clientResponses', applied: 0, leader, responses: [response] });
  }
}

function controlRequestsIn(
  effects: readonly Effect<ClientMessage>[],
): { readonly to: string; readonly id: number }[] {
  return effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.type === 'controlRequest'
      ? [{ to: effect.to, id: effect.message.request }]
      : [],
  );
}

/** Returns the values that the effects write to disk. */
function diskValuesAfter(effects: readonly Effect<ClientMessage>[]): { readonly [key: string]: unknown } {
  const ops = effects.flatMap((effect) => (effect.type === 'persist' ? effect.ops : []));
  return Object.fromEntries(ops.flatMap((op) => (op.kind === 'set' ? [[op.key, op.value]] : [])));
}

const action: AdminAction = { kind: 'reconfigure', voters: ['s1', 's4'] };

describe('a client’s control request (an administrator’s change of voters or leader)', () => {
  it('is sent without a session, and its outcome is returned to the user', () => {
    const client = new Client();
    const [sent] = client.control(action, 9).filter(({ type }) => type === 'send');
    expect(sent).toMatchObject({
      to: 's1',
      instance: 'server',
      message: { type: 'controlRequest', client: 'z', hops: 0, configuration: first, action },
    });
    const [{ id } = { id: 0 }] = controlRequestsIn(sent === undefined ? [] : [sent]);
    expect(client.answer('s1', { request: id, status: 'ok', result: new Uint8Array() })).toEqual([
      { type: 'reply', request: 9, result: new Uint8Array() },
    ]);
  });

  it('is resent with the same id until it is answered', () => {
    const client = new Client();
    const [before] = controlRequestsIn(client.control(action));
    const [after] = controlRequestsIn(client.fire('retry', 1_000));
    expect(after).toEqual({ to: 's2', id: before?.id });
    const [prompt] = controlRequestsIn(
      client.answer('s2', { request: after?.id ?? 0, status: 'retry' }, 's3'),
    );
    expect(prompt).toEqual({ to: 's3', id: before?.id });
  });

  it('fails with the leader’s reason when the leader refuses it', () => {
    const client = new Client();
    const [sent] = controlRequestsIn(client.control(action, 9));
    const response = { request: sent?.id ?? 0, status: 'refused', reason: 'change-in-progress' } as const;
    expect(client.answer('s1', response)).toEqual([
      { type: 'refuse', request: 9, error: 'change-in-progress' },
    ]);
  });

  it('fails at its deadline', () => {
    const client = new Client({ requestTimeoutMs: 5_000 });
    client.control(action, 9);
    expect(client.fire('retry', 5_000)).toContainEqual({ type: 'refuse', request: 9, error: 'timeout' });
  });

  it.each([
    ['an empty voter list', []],
    ['a duplicate voter', ['s1', 's1']],
    ['too many voters', Array.from({ length: 10 }, (_, i) => `s${i}`)],
    ['an empty voter id', ['']],
  ])('is refused immediately if it has %s', (_what, nodes) => {
    const effects = new Client().control({ kind: 'reconfigure', voters: nodes }, 9);
    expect(effects).toEqual([{ type: 'refuse', request: 9, error: 'bad-voters' }]);
  });

  it('is sent in its own message and does not delay commands', () => {
    const client = new Client();
    client.step({ type: 'read', now: 1_000, request: 1, operation: Uint8Array.of(1) });
    expect(controlRequestsIn(client.control(action, 2))).toHaveLength(1);
    const effects = client.step({ type: 'read', now: 1_000, request: 3, operation: Uint8Array.of(2) });
    expect(effects).toMatchObject([{ type: 'send', message: { type: 'clientRequests' } }]);
  });

  it('does not make the client switch to another server when the response is slow', () => {
    const client = new Client();
    const [sent] = controlRequestsIn(client.control(action));
    client.answer('s1', { request: sent?.id ?? 0, status: 'retry' }, 's3');
    client.fire('retry', 100);
    for (let request = 2; request < 6; request += 1) {
      client.nowMs += 200;
      const [effect] = client.step({ type: 'read', request, operation: Uint8Array.of(1) });
      expect(effect).toMatchObject({ type: 'send', to: 's3' });
      const message =
        effect?.type === 'send' && effect.message.type === 'clientRequests' ? effect.message : null;
      client.fire('retry', 1);
      const id = message?.requests[0]?.request ?? 0;
      client.answer('s3', { request: id, status: 'ok', result: new Uint8Array() });
    }
  });

  it.each([1, 8])('does not count towards the limit of %d pending commands', (limit) => {
    const client = new Client({ clientRequestsMax: limit });
    for (let request = 1; request <= limit; request += 1) client.control(action, request);
    expect(client.control(action, 98)).toEqual([{ type: 'refuse', request: 98, error: 'busy' }]);
    const effects = client.step({ type: 'read', now: 1_000, request: 99, operation: Uint8Array.of(1) });
    expect(effects).toMatchObject([{ type: 'send', message: { type: 'clientRequests' } }]);
  });
});

it('is sent to each server in turn even if the local server keeps naming an unreachable leader', () => {
  const client = new Client();
  client.state.hasLocalServer = true;
  for (const peer of voters) client.peerUp(peer);
  const to = new Set<string>();
  let sent = controlRequestsIn(client.control(action));
  while (sent[0]?.to !== 'z') sent = controlRequestsIn(client.fire('retry', 5_000));
  for (let tries = 0; tries < 12; tries += 1) {
    for (const each of sent) to.add(each.to);
    const own = sent.find((each) => each.to === 'z');
    sent =
      own === undefined
        ? controlRequestsIn(client.fire('retry', 5_000))
        : controlRequestsIn(client.answer('z', { request: own.id, status: 'retry' }, 's3'));
  }
  expect(to).toEqual(new Set(['z', ...voters]));
});

describe('a client after a change of voters (dissertation 6.1)', () => {
  const servers = (term: number, index: number, ...nodes: string[]): ClientMessage => ({
    type: 'clusterServers',
    configuration: { term, index },
    servers: nodes,
  });

  it('persists the new server list and then sends requests only to those servers', () => {
    const client = new Client();
    const effects = client.deliver('s2', servers(1, 7, 's4', 's5'));
    const ops = [{ key: 'servers' }, { key: 'former', value: ['s1', 's2', 's3'] }];
    expect(effects).toMatchObject([{ type: 'persist', write: 2, ops }]);
    const [sent] = controlRequestsIn(client.control(action));
    expect(['s4', 's5']).toContain(sent?.to);
    const answer: ClientResponse = { request: sent?.id ?? 0, status: 'ok', result: new Uint8Array() };
    expect(client.answer('s1', answer)).toEqual([]);
    expect(client.answer('s5', answer)).toHaveLength(1);
    const { state } = new Client({}, diskValuesAfter(effects));
    expect([state.servers, state.formerServers]).toEqual([
      ['s4', 's5'],
      ['s1', 's2', 's3'],
    ]);
  });

  it('asks a former server for the current servers when none is reachable', () => {
    const away = new Client({}, diskValuesAfter(new Client().deliver('s2', servers(1, 7, 's3'))));
    away.peerUp('s1');
    const to = [
      controlRequestsIn(away.control(action)),
      controlRequestsIn(away.fire('retry', 1_000)),
      controlRequestsIn(away.fire('retry', 2_000)),
    ].flat();
    expect(to.map((each) => each.to)).toContain('s1');
    expect(to.map((each) => each.to)).not.toContain('s3');
    away.deliver('s1', servers(1, 9, 's1', 's2', 's4'));
    expect(away.state.servers).toEqual(['s1', 's2', 's4']);
  });

  it('tries servers of earlier configurations when it can reach no current server except its own', () => {
    const client = new Client();
    client.deliver('s2', servers(1, 7, 'z', 's3'));
    client.peerUp('s1');
    const to = [
      controlRequestsIn(client.control(action)),
      controlRequestsIn(client.fire('retry', 1_000)),
      controlRequestsIn(client.fire('retry', 2_000)),
    ].flat();
    expect(new Set(to.map((each) => each.to))).toEqual(new Set(['z', 's1']));
  });

  it('contacts only the server on its own node when that server is the only voter', () => {
    const client = new Client();
    for (const peer of ['s1', 's2', 's3']) client.peerUp(peer);
    client.deliver('s2', servers(1, 7, 'z'));
    const to = [
      controlRequestsIn(client.control(action)),
      controlRequestsIn(client.fire('retry', 1_000)),
      controlRequestsIn(client.fire('retry', 2_000)),
    ].flat();
    expect(new Set(to.map((each) => each.to))).toEqual(new Set(['z']));
  });

  it('ignores former servers while a current server is reachable', () => {
    const client = new Client();
    client.deliver('s2', servers(1, 7, 's3'));
    for (const peer of ['s1', 's3']) client.peerUp(peer);
    client.deliver('s1', servers(9, 99, 's1'));
    expect(client.state.servers).toEqual(['s3']);
    const [sent] = controlRequestsIn(client.control(action));
    expect(client.answer('s1', { request: sent?.id ?? 0, status: 'ok', result: new Uint8Array() })).toEqual(
      [],
    );
  });

  it('forgets its presumed leader when that node stops being a voter', () => {
    const client = new Client();
    const leaderAfter = (message: ClientMessage): string | null => {
      client.deliver('s2', message);
      return client.state.leader;
    };
    client.answer('s2', { request: 1, status: 'retry' });
    expect(leaderAfter(servers(1, 7, 's1', 's2'))).toBe('s2');
    expect(leaderAfter(servers(1, 8, 's1', 's3'))).toBeNull();
  });

  it('ignores a server list that is outdated or comes from an unknown node', () => {
    const client = new Client();
    client.deliver('s2', servers(2, 7, 's4', 's5'));
    client.deliver('s4', servers(1, 9, 's8'));
    client.deliver('stranger', servers(9, 99, 'stranger'));
    expect(client.state.servers).toEqual(['s4', 's5']);
  });

  it('forgets its presumed leader when that server reports no leader', () => {
    const client = new Client();
    const [sent] = controlRequestsIn(client.control(action));
    client.answer('s1', { request: sent?.id ?? 0, status: 'retry' });
    expect(client.state.leader).toBe('s1');
    client.answer('s1', { request: sent?.id ?? 0, status: 'retry' }, null);
    expect(client.state.leader).toBeNull();
    const [next] = controlRequestsIn(client.fire('retry', 1_000));
    expect(next?.to).toBe('s2');
  });
});

describe('a client’s former servers (the voters of earlier configurations)', () => {
  const announce = (client: Client, index: number, servers: readonly string[]) =>
    client.deliver('z', { type: 'clusterServers', configuration: { term: 1, index }, servers });

  it('are remembered across a restart, most recent first', () => {
    const client = new Client();
    announce(client, 1, ['s1', 'a']);
    const restarted = new Client({}, diskValuesAfter(announce(client, 2, ['s1', 's2', 'b'])));
    expect(restarted.state.formerServers).toEqual(['a', 's3']);
  });

  it('are limited to twice the maximum number of voters', () => {
    const client = new Client();
    for (let index = 1; index <= 30; index++) announce(client, index, [`n${index}`]);
    expect(client.state.formerServers).toHaveLength(18);
  });

  it('are not trusted to answer requests, even when no current server is reachable', () => {
    const client = new Client();
    client.peerUp('s1');
    announce(client, 1, ['a']);
    const [{ id = 0 } = {}] = controlRequestsIn(client.control({ kind: 'transferLeadership', to: 'a' }));
    const done = { request: id, status: 'ok', result: new Uint8Array() } as const;
    expect(client.answer('s1', done)).toEqual([]);
    expect(client.answer('a', done)).toMatchObject([{ type: 'reply' }]);
  });
});
