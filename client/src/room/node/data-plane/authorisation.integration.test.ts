import { chooseSessionId, encodeEnvelope } from '@quorate/protocols/commands';
import { encodeValue } from '@quorate/protocols/encoding';
import { listProtocolNames } from '@quorate/protocols/manifest';
import { encodeOperation } from '@quorate/runtime/store';
import { describe, expect, test, vi } from 'vitest';
import { createRunEntry } from '../../../../testing/room/fixtures.js';
import { ForgingRelay, imitateRecord } from '../../../../testing/simulated-room/forging-relay.js';
import { startGroups } from '../../../../testing/simulated-room/groups.js';
import {
  getTabByIndex,
  sendForgedMessage,
  tabsExcept,
  waitForAgreement,
  waitForLeader,
} from '../../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';
import { changeRoomDocument } from '../../api/async-commands.js';
import { encodeControlMessage } from '../../transport/control-plane/messages.js';

const heartbeat = {
  type: 'appendEntries',
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
  round: 0,
};
const put = { op: 'put', path: '/a', value: 1 } as const;
const termOf = ({ quorate }: VirtualTab): number => quorate.status().epoch ?? 0;

/** Starts a run in which every tab votes except the last one, the outsider. */
async function startWithOutsider(protocol: string) {
  const count = protocol === 'pbft' ? 4 : 3;
  const sim = createSimulatedRoom(count + 1, 1);
  const voters = sim.tabs.slice(0, count);
  const start = sim.host.quorate.start({ protocol, voters: voters.map(({ id }) => id) });
  const run = await sim.waitFor(start);
  sim.advance(1_000);
  return { sim, run, voters, outsider: sim.tab(count) };
}

describe('a non-voting tab under Raft', () => {
  test('cannot crash the voters by sending them a log entry that conflicts with theirs', async () => {
    const { sim, run, voters, outsider } = await startWithOutsider('raft');
    const term = termOf(waitForLeader(sim, voters)) + 1;
    for (const to of voters)
      sendForgedMessage(outsider, to, run, { ...heartbeat, term, entries: [{ term, kind: 'noop' }] });
    sim.advance(500);
    expect(voters.map(({ room }) => room.nodeHandle?.alive)).toEqual([true, true, true]);
    expect(voters.map(termOf)).toEqual([term - 1, term - 1, term - 1]);
  });

  test('may act as a Raft server only while it is one of the voters', async () => {
    const { sim, run, voters, outsider } = await startWithOutsider('raft');
    const { quorate } = sim.host;
    const former = getTabByIndex(voters, 2);
    const next = [...tabsExcept(voters, former), outsider];
    await sim.waitFor(quorate.reconfigure(next.map(({ id }) => id)));
    sim.advance(1_000);
    const term = termOf(waitForLeader(sim, next));
    const entries = [{ term: term + 1, kind: 'noop' }];
    for (const to of next) sendForgedMessage(former, to, run, { ...heartbeat, term: term + 1, entries });
    sim.advance(500);
    expect(next.map(({ room }) => room.nodeHandle?.alive)).toEqual([true, true, true]);
    expect(next.map(termOf)).toEqual([term, term, term]);
    expect(await sim.waitFor(former.quorate.submit(put))).toMatchObject({ ok: true });

    await sim.waitFor(quorate.reconfigure([sim.host.id, former.id]));
    expect(await sim.waitFor(outsider.quorate.submit(put))).toMatchObject({ ok: true });
  });

  test('cannot commit a write on behalf of the host', async () => {
    const { sim, run, voters, outsider } = await startWithOutsider('raft');
    const leader = waitForLeader(sim, voters);
    const [prevLogTerm, prevLogIndex] = [termOf(leader), leader.quorate.status().lastIndex ?? 0];
    const [term, client] = [prevLogTerm + 1, sim.host.id];
    const envelope = { client, session: chooseSessionId(1, 1), sequence: 1, firstUnanswered: 1 };
    const entries = [encodeEnvelope({ ...envelope, operation: encodeOperation(put) })].map((command) => ({
      term,
      kind: 'command',
      command,
    }));
    const forged = { ...heartbeat, term, prevLogIndex, prevLogTerm, entries, leaderCommit: prevLogIndex + 1 };
    for (const to of voters) sendForgedMessage(outsider, to, run, forged);
    sim.advance(1_000);
    const read = sim.host.quorate.submit({ op: 'get', path: put.path });
    expect(await sim.waitFor(read)).toMatchObject({ value: null });
  });
});

const clientReply = { type: 'clientResponses', leader: null, applied: 0, responses: [] };
const digest = '0'.repeat(64);

test.each([
  ['raft', 'server', { type: 'timeoutNow', term: 1 }],
  ['raft', 'client', clientReply],
  ['zab', 'server', { type: 'followerInfo', acceptedEpoch: 9 }],
  ['zab', 'server', { type: 'leaderInfo', epoch: 9 }],
  ['zab', 'client', clientReply],
  ['multi-paxos', 'server', { type: 'fetch', from: 1 }],
  ['paxos', 'server', { type: 'chosen', ballot: 1, value: { by: 'x', payload: encodeValue('forged') } }],
  ['pbft', 'server', { type: 'commit', view: 0, sequence: 1, digest }],
  ['pbft', 'client', { type: 'reply', view: 0, number: 1, results: [] }],
])('%s: a %s ignores a non-voting tab that poses as a protocol server', async (protocol, instance, body) => {
  const { sim, run, outsider } = await startWithOutsider(protocol);
  const { host } = sim;
  await sim.waitFor(host.quorate.speed.set(0.1));
  host.quorate.trace();
  sim.advance(500);
  sendForgedMessage(outsider, host, run, body, instance);
  const isDropped = (): boolean =>
    host.quorate
      .trace()
      .some(
        (event) => event.type === 'lost' && event.from === outsider.id && event.reason === 'unauthorised',
      );
  sim.advanceUntil(isDropped);
  expect(isDropped()).toBe(true);
});

test("a voter in one group's cluster cannot disrupt another group's cluster", async () => {
  const sim = createSimulatedRoom(6, 1);
  const { tabs } = sim;
  const [ours, theirs] = [tabs.slice(0, 3), tabs.slice(3)];
  await startGroups(sim, [ours, theirs]);
  const leader = waitForLeader(sim, ours);
  const { run, lastIndex } = leader.quorate.status();
  const [term, intruder] = [termOf(leader), getTabByIndex(theirs, 0)];
  const envelope = { client: intruder.id, session: chooseSessionId(1, 1), sequence: 1, firstUnanswered: 1 };
  const requests = [
    { request: 1, mode: 'write', body: encodeEnvelope({ ...envelope, operation: encodeOperation(put) }) },
  ];
  const configuration = { term: 0, index: 0 };
  sendForgedMessage(intruder, leader, run ?? '', {
    type: 'clientRequests',
    client: intruder.id,
    hops: 0,
    configuration,
    requests,
  });
  sendForgedMessage(intruder, leader, run ?? '', { ...heartbeat, term: term + 1 });
  sim.advance(1_000);
  expect(leader.quorate.status()).toMatchObject({ epoch: term, lastIndex });
});

test('a Raft newcomer catches up from a snapshot after all of the initial voters have been replaced', async () => {
  const sim = createSimulatedRoom(5, 1);
  const { host, tabs } = sim;
  const ids = tabs.map(({ id }) => id);
  const options = { snapshotEveryEntries: 10, snapshotTrailingEntries: 0 };
  await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: ids.slice(0, 3), options }));
  await sim.waitFor(host.quorate.reconfigure(ids.slice(3, 4)));
  for (let write = 0; write < 12; write++) await sim.waitFor(host.quorate.submit(put));
  await sim.waitFor(host.quorate.reconfigure(ids.slice(3)));
  const voters = tabsExcept(tabs, ...tabs.slice(0, 3));
  waitForAgreement(sim, voters);
  expect(getTabByIndex(voters, 1).quorate.status().appliedIndex).toBeGreaterThan(12);
});

test.each(listProtocolNames('log'))(
  '%s: a student cannot write a chat message under the host’s key in the store',
  async (protocol) => {
    const { sim, outsider } = await startWithOutsider(protocol);
    const forged = outsider.quorate.submit({ op: 'put', path: `/chat/${sim.host.id}`, value: 'No exam' });
    await expect(sim.waitFor(forged)).rejects.toMatchObject({ code: 'bad-command' });
  },
);

test.each(['anti-entropy', 'gossip'])(
  'a student cannot forge a connected tab’s entry in the member list through %s',
  (way) => {
    const sim = createSimulatedRoom(3, 1);
    const [host, ada, eve] = [sim.host, sim.tab(1), sim.tab(2)];
    sim.advance(1_000);
    const relay = new ForgingRelay(eve);
    const forged = relay.sign(ada.id, { type: 'tab', tab: imitateRecord(ada, { nodeState: 'crashed' }) });
    relay[way === 'gossip' ? 'gossip' : 'sync'](forged);
    sim.advance(100);
    expect(host.quorate.room().tabs.find(({ id }) => id === ada.id)).toMatchObject({
      name: ada.name,
      nodeState: 'idle',
    });
  },
);

test('a non-voting tab cannot pause a run by falsely reporting that a breakpoint was hit', async () => {
  const { sim, run, outsider } = await startWithOutsider('raft');
  const { host } = sim;
  host.room.change({ kind: 'pause', run, paused: false, until: 'commit', committed: 1_000 }, (error) =>
    expect(error).toBeNull(),
  );
  sim.advance(500);
  const breakpoint = host.room.run?.breakpoints[0]?.id ?? '';
  outsider.mesh.send(host.id, 'control', encodeControlMessage({ type: 'breakpointHit', run, breakpoint }));
  sim.advance(500);
  expect(host.room.run).toMatchObject({ paused: false, breakpoints: [{ id: breakpoint, hitBy: null }] });
});

test('a voter that keeps reporting a hit to only one tab does not leave that tab’s node paused', async () => {
  const { sim, run } = await startWithOutsider('raft');
  const [host, ada, eve] = [sim.host, sim.tab(1), sim.tab(2)];
  host.room.change({ kind: 'pause', run, paused: false, until: 'commit', committed: 1_000 }, (error) =>
    expect(error).toBeNull(),
  );
  sim.advance(500);
  const breakpoint = host.room.run?.breakpoints[0]?.id ?? '';
  const paused = Array.from({ length: 4 }, () => {
    eve.mesh.send(ada.id, 'control', encodeControlMessage({ type: 'breakpointHit', run, breakpoint }));
    sim.advance(2_000);
    return ada.room.nodeHandle?.settings.isPaused;
  });
  expect(paused).toEqual([true, true, false, false]);
  expect(host.room.run?.paused).toBe(false);
});

test('neither a student nor the host can make the room document too large for other tabs', async () => {
  const sim = createSimulatedRoom(2, 1, { isFast: true });
  await sim.waitFor(sim.host.quorate.setStudentPermissions('everything'));
  sim.advance(500);
  for (const [tab, bytes] of [
    [sim.tab(1), 600_000],
    [sim.host, 1_100_000],
  ] as const) {
    const run = createRunEntry('run1', [tab.id], { options: new Uint8Array(bytes) });
    const started = sim.waitFor(changeRoomDocument(tab.room, { kind: 'start', run }));
    await expect(started).rejects.toMatchObject({ code: 'too-large' });
  }
});

test('a student with full permissions cannot submit a command as another node', async () => {
  const { sim, run, outsider } = await startWithOutsider('raft');
  await sim.waitFor(sim.host.quorate.setStudentPermissions('everything'));
  sim.advance(500);
  const request = vi.spyOn(sim.host.room.nodeHandle ?? expect.fail(), 'request');
  const action = { kind: 'control', run, action: { kind: 'propose', operation: new Uint8Array() } } as const;
  const message = encodeControlMessage({ type: 'command', id: 1_000, command: { type: 'node', action } });
  outsider.mesh.send(sim.host.id, 'control', message);
  sim.advance(500);
  expect(request).not.toHaveBeenCalled();
  await sim.waitFor(sim.host.quorate.members.appoint(outsider.id));
  outsider.mesh.send(sim.host.id, 'control', message);
  sim.advance(500);
  expect(request).toHaveBeenCalledOnce();
});
