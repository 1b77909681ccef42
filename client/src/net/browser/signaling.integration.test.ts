import { type AddressInfo, createServer } from 'node:net';
import { TestMember } from '@quorate/runtime/testing/member.js';
import type { Credentials } from '@quorate/runtime/wire';
import {
  createSignalingServer,
  type SignalingServer,
  type SignalingServerOptions,
} from '@quorate/signaling-server';
import { Server } from 'socket.io';
import { Socket as ClientSocket } from 'socket.io-client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { SignalingClient } from './signaling.js';
import type { SignalingState } from './signaling-connection.js';
import type { SignalingError } from './signaling-error.js';

const idOf = (name: string) => new TestMember(name).nodeId;

async function startServer(options: SignalingServerOptions = {}): Promise<SignalingServer> {
  const server = await createSignalingServer({ port: 0, host: '127.0.0.1', ...options });
  onTestFinished(() => server.close());
  return server;
}

/** Creates a signaling client and records all the events that it emits. */
function createTab(url: string, timeoutMs = 10_000) {
  const signaling = new SignalingClient({ url, timeoutMs });
  onTestFinished(() => signaling.close());
  const states: SignalingState[] = [];
  const lists: (readonly string[])[] = [];
  const signals: unknown[] = [];
  const errors: SignalingError[] = [];
  signaling.onState((state) => states.push(state));
  signaling.onMembers((members) => lists.push(names({ members })));
  signaling.onSignal((from, generation, data) => signals.push({ from, generation, data }));
  signaling.onError((error) => errors.push(error));
  return { signaling, states, lists, signals, errors };
}

/** Returns the URL of a server that is listening on a loopback TCP port. */
function urlOf(server: { address(): AddressInfo | string | null }): string {
  const address = server.address();
  return `http://127.0.0.1:${typeof address === 'object' ? address?.port : address}`;
}

const eventually = (expectation: () => void) => vi.waitFor(expectation, { timeout: 15_000, interval: 10 });
const names = ({ members }: { readonly members: readonly { readonly name: string }[] }) =>
  members.map(({ name }) => name);
const refusal = (code: string) => expect.objectContaining({ name: 'SignalingError', code });

function useKey(signaling: SignalingClient, name: string): TestMember {
  const key = new TestMember(name);
  signaling.setProver(async (connection) => key.prove(connection));
  return key;
}

/** Opens Ann's room, in which she admits everyone. */
async function host(signaling: SignalingClient) {
  const key = useKey(signaling, 'ann');
  const credentials = key.createRoom(await signaling.open(key.nodeId));
  signaling.issuer = (applicant, done) => done(key.admit(credentials.policy, applicant).ticket);
  return { ...(await signaling.join(credentials)), credentials };
}

async function join(signaling: SignalingClient, code: string, name: string, change = {}) {
  const key = useKey(signaling, name);
  return signaling.join(
    key.accept(await signaling.apply({ code, hostKey: null, ...key.applicant, ...change })),
  );
}

/** Joins Ann's room with a ticket from an earlier visit. */
function rejoin(signaling: SignalingClient, { policy }: Credentials, name: string) {
  return signaling.join(new TestMember('ann').admit(policy, useKey(signaling, name).applicant), true);
}

/** Creates a room that Ann opens and Ben joins. */
async function openRoom(url: string) {
  const [ann, ben] = [createTab(url), createTab(url)];
  const { code, credentials } = await host(ann.signaling);
  await join(ben.signaling, code, 'ben');
  return { code, credentials, ann, ben };
}

/** Opens Ann's room on a server, and then closes both. */
async function openRoomAndStop() {
  const server = await startServer();
  const { signaling } = createTab(server.url);
  const { credentials } = await host(signaling);
  signaling.close();
  await server.close();
  return { server, credentials };
}

it('opens a room and gives every member the same member list', async () => {
  const { url } = await startServer({ iceServers: [{ urls: 'stun:10.0.0.1' }] });
  const ann = createTab(url);
  expect(ann.signaling.state).toBe('offline');
  const room = await host(ann.signaling);
  expect(room).toMatchObject({ members: [{ name: 'ann' }], iceServers: [{ urls: 'stun:10.0.0.1' }] });
  expect(ann.states).toEqual(['connecting', 'online']);
  const ben = createTab(url);
  expect(names(await join(ben.signaling, room.code, 'ben'))).toEqual(['ann', 'ben']);
  await eventually(() => expect(names(ann.signaling)).toEqual(['ann', 'ben']));
  expect(ann.lists).toEqual([['ann'], ['ann', 'ben']]);
});

it.each([{ shouldJoin: true }, { shouldJoin: false }])(
  'gives the full member list to each of twelve tabs that join at once (shouldJoin: $shouldJoin)',
  async (change) => {
    const { url } = await startServer();
    const ann = createTab(url);
    const { code } = await host(ann.signaling);
    const tabs = Array.from({ length: 12 }, () => createTab(url).signaling);
    await Promise.all(tabs.map((tab, i) => join(tab, code, `tab${i}`, change)));
    await eventually(() => expect(ann.signaling.members).toHaveLength(13));
    const everyone = names(ann.signaling).toSorted();
    for (const tab of tabs) await eventually(() => expect(names(tab).toSorted()).toEqual(everyone));
  },
);

it('keeps the joins, departures and policies that overtake the response to its application', async () => {
  const [ann, ben] = [new TestMember('ann'), new TestMember('ben')];
  const { policy } = ann.createRoom('maple-otter-42');
  const newerPolicy = ann.signPolicy(policy, { removed: [idOf('cat')] });
  const toMember = (name: string) => ({ ...new TestMember(name).applicant, admittedMs: 1 });
  const toRoom = (members: string[]) => ({
    ok: true,
    code: policy.code,
    members: members.map(toMember),
    iceServers: [],
  });
  const io = new Server(0);
  onTestFinished(() => io.close());
  const presented: unknown[] = [];
  let isPolicyChanging = false;
  io.on('connection', (socket) => {
    socket.on('apply', (_request, answer) => {
      socket.emit('memberLeft', { nodeId: idOf('cat'), reason: 'left' });
      socket.emit('memberJoined', toMember('dan'));
      if (isPolicyChanging) socket.emit('policy', newerPolicy);
      answer({ ok: true, ...ann.admit(policy, ben.applicant), joined: toRoom(['ann', 'cat', 'ben']) });
    });
    socket.on('join', (request, answer) => {
      presented.push(request.policy);
      answer(toRoom(['ann', 'ben', 'dan']));
    });
  });
  const joinAsBen = () =>
    join(createTab(urlOf(io.httpServer)).signaling, policy.code, 'ben', { shouldJoin: true });
  expect(names(await joinAsBen())).toEqual(['ann', 'ben', 'dan']);
  expect(presented).toEqual([]);
  // Nothing subscribes to policies before the join. A real server answers an outdated policy with the newer one.
  isPolicyChanging = true;
  await joinAsBen();
  expect(presented).toEqual([policy]);
});

it("delivers each signaling message together with its sender's id", async () => {
  const { url } = await startServer();
  const { ann, ben } = await openRoom(url);
  const data = { type: 'offer', sdp: 'v=0' };
  await ann.signaling.signal(idOf('ben'), 3, data);
  await eventually(() => expect(ben.signals).toEqual([{ from: idOf('ann'), generation: 3, data }]));
});

it('returns signaling messages that cannot be delivered to their sender', async () => {
  const { url } = await startServer();
  const { ann, ben } = await openRoom(url);
  const received = vi.fn();
  ben.signaling.port(idOf('ben')).onSignal(received);
  const port = ann.signaling.port(idOf('ann'));
  port.send(idOf('ben'), 1, { type: 'renew' });
  await eventually(() => expect(received).toHaveBeenCalledWith(idOf('ann'), 1, { type: 'renew' }));
  const undelivered = vi.fn();
  port.onUndelivered?.(undelivered);
  port.send(idOf('nobody'), 1, {});
  await eventually(() => expect(undelivered).toHaveBeenCalledWith(idOf('nobody'), 1, {}));
  expect(ann.errors).toEqual([]);
  port.send(idOf('bob'), -1, {});
  await eventually(() => expect(ann.errors).toEqual([refusal('bad-message')]));
});

it('disconnects on `pause`, makes no requests while paused, and rejoins the room on `resume`', async () => {
  const { url } = await startServer();
  const { ann, ben } = await openRoom(url);
  const undelivered = vi.fn();
  const port = ben.signaling.port(idOf('ben'));
  port.onUndelivered?.(undelivered);
  ben.signaling.pause();
  await eventually(() => expect(ann.lists.at(-1)).toEqual(['ann']));
  expect(ben.signaling.state).toBe('offline');
  port.send(idOf('ann'), 1, { kind: 'probe' });
  await eventually(() => expect(undelivered).toHaveBeenCalledWith(idOf('ann'), 1, { kind: 'probe' }));
  // Wait longer than the maximum reconnection delay.
  await new Promise((resolve) => setTimeout(resolve, 3_200));
  expect([ben.signaling.state, ben.errors]).toEqual(['offline', []]);
  ben.signaling.resume();
  await eventually(() => expect(ann.lists.at(-1)).toEqual(['ann', 'ben']));
  port.send(idOf('ann'), 2, { kind: 'probe' });
  await eventually(() => expect(ann.signals).toHaveLength(1));
});

it('removes members from the member list when they leave or disconnect', async () => {
  const { url } = await startServer();
  const { code, ann, ben } = await openRoom(url);
  const eve = createTab(url);
  await join(eve.signaling, code, 'eve');
  await ben.signaling.leave();
  expect(ben.signaling.state).toBe('offline');
  await eventually(() => expect(ann.lists.at(-1)).toEqual(['ann', 'eve']));
  eve.signaling.close();
  await eventually(() => expect(ann.lists.at(-1)).toEqual(['ann']));
});

it('recreates the room on a restarted server so that a new tab can join with the same code', async () => {
  const server = await startServer();
  const { code, ann, ben } = await openRoom(server.url);
  await server.close();
  for (const { signaling } of [ann, ben]) await eventually(() => expect(signaling.state).toBe('offline'));
  await expect(ann.signaling.signal(idOf('ben'), 1, {})).rejects.toEqual(refusal('unreachable'));

  await startServer({ port: server.port });
  for (const { signaling } of [ann, ben]) {
    await eventually(() =>
      expect([signaling.state, ...names(signaling).sort()]).toEqual(['online', 'ann', 'ben']),
    );
  }
  const eve = createTab(server.url);
  expect(names(await join(eve.signaling, code, 'eve'))).toHaveLength(3);
  await ann.signaling.signal(idOf('eve'), 2, 'again');
  await eventually(() => expect(eve.signals).toEqual([{ from: idOf('ann'), generation: 2, data: 'again' }]));
});

it('rejoins a room that the tab was in before as soon as the server becomes available', async () => {
  const { server, credentials } = await openRoomAndStop();
  const ann = createTab(server.url, 200);
  await expect(rejoin(ann.signaling, credentials, 'ann')).rejects.toEqual(refusal('unreachable'));
  await startServer({ port: server.port });
  await eventually(() => expect(ann.signaling.state).toBe('online'));
  expect(ann.lists).toEqual([['ann']]);
});

it('keeps trying to rejoin a room that the tab was in before when the server refuses temporarily', async () => {
  const { url } = await startServer({ limits: { maxMembers: 2 } });
  const { code, credentials } = await host(createTab(url).signaling);
  const eve = createTab(url);
  await join(eve.signaling, code, 'eve');
  const ben = createTab(url);
  await expect(rejoin(ben.signaling, credentials, 'ben')).rejects.toEqual(refusal('room-full'));
  await eve.signaling.leave();
  await eventually(() => expect(names(ben.signaling)).toEqual(['ann', 'ben']));
});

it.each([
  ['an unknown room', { code: 'maple-otter-42' }, 'unknown-room'],
  ['an invalid room code', { code: 'maple' }, 'bad-code'],
  ['an empty name', { name: ' ' }, 'bad-name'],
  ['an overlong name', { name: 'x'.repeat(33) }, 'bad-name'],
  ['a bad node id', { nodeId: 'x' }, 'bad-message'],
])('rejects %s with a typed error', async (_what, change, code) => {
  const { url } = await startServer();
  const { signaling } = createTab(url);
  await expect(join(signaling, 'maple-otter-42', 'ann', change)).rejects.toEqual(refusal(code));
  expect(names(await host(signaling))).toEqual(['ann']);
});

it('rejects an oversized signaling message before sending it, without losing the connection', async () => {
  const { url } = await startServer();
  const { ann } = await openRoom(url);
  await expect(ann.signaling.signal(idOf('ben'), 1, 'x'.repeat(60_000))).rejects.toEqual(
    refusal('bad-message'),
  );
  expect(ann.states).toEqual(['connecting', 'online']);
});

it.each(['websocket', 'polling'] as const)(
  "reports an error and rejoins the room after a packet exceeds the server's size limit (transport: %s)",
  async (transport) => {
    const io = new Server(0, { maxHttpBufferSize: 4_000, transports: [transport] });
    onTestFinished(() => io.close());
    let joins = 0;
    io.on('connection', (socket) => {
      const room = { ok: true, code: 'maple-otter-42', members: [], iceServers: [] };
      socket.on('join', (_request, answer) => {
        joins += 1;
        answer(room);
      });
    });
    const { signaling, errors } = createTab(urlOf(io.httpServer));
    await signaling.join(useKey(signaling, 'ann').createRoom('maple-otter-42'));
    await expect(signaling.signal(idOf('ben'), 1, 'x'.repeat(8_000))).rejects.toThrow();
    await eventually(() => expect(errors).toEqual([refusal('packet-too-large')]));
    await eventually(() => expect(joins).toBe(2));
  },
);

it('when two connections use the same node id, the older one receives an error and does not reconnect', async () => {
  const { url } = await startServer();
  const { credentials, ann: old, ben } = await openRoom(url);
  const newer = createTab(url);
  await rejoin(newer.signaling, credentials, 'ann');
  await eventually(() => expect(old.errors).toEqual([refusal('replaced')]));
  expect(old.signaling.state).toBe('offline');
  await ben.signaling.signal(idOf('ann'), 1, 'to the newer');
  await eventually(() => expect(newer.signals).toHaveLength(1));
  expect(newer.errors).toEqual([]);
});

it('rejects with a `version-mismatch` error when the server has another protocol version', async () => {
  const io = new Server(0);
  onTestFinished(() => io.close());
  io.use((_socket, next) => {
    const data = { code: 'version-mismatch', message: 'Reload the page.' };
    next(Object.assign(new Error(data.message), { data }));
  });
  const { signaling } = createTab(urlOf(io.httpServer));
  await expect(host(signaling)).rejects.toEqual(refusal('version-mismatch'));
});

it("rejects with a `bad-answer` error when the server's response is malformed", async () => {
  const io = new Server(0);
  onTestFinished(() => io.close());
  io.on('connection', (socket) => {
    socket.on('open', (_request, answer: (value: unknown) => void) => {
      socket.emit('signal', { from: 'x', generation: 'one' });
      answer({ ok: true, members: 'all' });
    });
  });
  const { signaling, signals, errors } = createTab(urlOf(io.httpServer));
  await expect(host(signaling)).rejects.toEqual(refusal('bad-answer'));
  expect(signals).toEqual([]);
  expect(errors).toEqual([refusal('bad-answer')]);
});

it('rejects with an `unreachable` error when the server accepts the connection but never responds', async () => {
  const silent = createServer();
  await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void silent.close());
  const { signaling } = createTab(urlOf(silent), 300);
  await expect(host(signaling)).rejects.toEqual(refusal('unreachable'));
  expect(signaling.state).toBe('offline');
});

it('rejects pending and new requests after `close` is called', async () => {
  const { url } = await startServer();
  const { signaling, states } = createTab(url);
  const opening = host(signaling);
  signaling.close();
  await expect(opening).rejects.toEqual(refusal('closed'));
  await expect(host(signaling)).rejects.toEqual(refusal('closed'));
  expect(states).toEqual(['connecting']);
  expect(signaling.state).toBe('offline');
});

it('presents the latest of several policies that are signed in quick succession', async () => {
  const { url } = await startServer();
  const { code, credentials, ann } = await openRoom(url);
  await join(createTab(url).signaling, code, 'eve');
  for (const removed of [[idOf('eve')], [idOf('eve'), idOf('ben')]]) {
    Object.assign(credentials, { policy: new TestMember('ann').signPolicy(credentials.policy, { removed }) });
    ann.signaling.presentPolicy();
  }
  await eventually(() => expect(names(ann.signaling)).toEqual(['ann']));
});

const turn = { urls: ['turn:10.0.0.1'], secret: 's'.repeat(32) };

it('updates its TURN credentials when the server sends new ones', async () => {
  const { url } = await startServer({ turn, limits: { turnCredentialsTtlMs: 60 } });
  const { signaling } = createTab(url);
  const { iceServers } = await host(signaling);
  await eventually(() => expect(signaling.iceServers[0]?.username).not.toBe(iceServers[0]?.username));
  expect(signaling.iceServers).toMatchObject([{ urls: turn.urls }]);
});

it('receives TURN credentials once a server that was down at join time comes up', async () => {
  const { server: away, credentials } = await openRoomAndStop();
  const { signaling } = createTab(away.url, 200);
  await expect(rejoin(signaling, credentials, 'ann')).rejects.toEqual(refusal('unreachable'));
  expect(signaling.iceServers).toEqual([]);
  await startServer({ port: away.port, turn });
  await eventually(() => expect(signaling.iceServers).toMatchObject([{ urls: turn.urls }]));
});

it('lets a request use the connection attempt that `preconnect` has started', async () => {
  const { signaling, states } = createTab((await startServer()).url);
  const connect = vi.spyOn(ClientSocket.prototype, 'connect');
  onTestFinished(() => connect.mockRestore());
  signaling.preconnect();
  expect(states).toEqual(['connecting']);
  await host(signaling);
  expect(connect).toHaveBeenCalledOnce();
});
