import { runnableProtocols } from '@quorate/shared/facts';
import { encodeEnvelope, encodeOpenSession, encodeOperation } from '@quorate/shared/store';
import { deflate, encodeValue, eventWords } from '@quorate/shared/wire';
import { describe, expect, test } from 'vitest';
import type { Json } from '../api/types.js';
import { encodeSystem, type SystemMessage } from '../room/news/messages.js';
import { agreed, leaderOf, nth, without } from './testing/lesson.js';
import { sendMessage } from './testing/send-message.js';
import { virtualClass } from './virtual-class.js';
import type { VirtualTab } from './virtual-tab.js';

const heartbeat = {
  type: 'appendEntries',
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
  round: 0,
};
const put = { op: 'put', path: '/a', value: 1 } as const;
const termOf = ({ quorate }: VirtualTab): number => quorate.status().reign ?? 0;

/** Starts a run in which every tab votes except the last one, the outsider. */
async function classWithOutsider(protocol: string, options: Json = {}) {
  const count = protocol === 'pbft' ? 4 : 3;
  const lesson = virtualClass(count + 1, 1);
  const voters = lesson.tabs.slice(0, count);
  const start = lesson.host.quorate.start({ protocol, voters: voters.map(({ id }) => id), options });
  const run = await lesson.answer(start);
  lesson.advance(1_000);
  return { lesson, run, voters, outsider: lesson.tab(count) };
}

describe('a non-voting tab under Raft', () => {
  test('cannot crash the voters with a conflicting entry', async () => {
    const { lesson, run, voters, outsider } = await classWithOutsider('raft');
    const term = termOf(leaderOf(lesson, voters)) + 1;
    for (const to of voters)
      sendMessage(outsider, to, run, { ...heartbeat, term, entries: [{ term, kind: 'noop' }] });
    lesson.advance(500);
    expect(voters.map(({ room }) => room.lab?.alive)).toEqual([true, true, true]);
    expect(voters.map(termOf)).toEqual([term - 1, term - 1, term - 1]);
  });

  test('loses its server privileges when it is removed from the voters, and regains them when it is added again', async () => {
    const { lesson, run, voters, outsider } = await classWithOutsider('raft');
    const { quorate } = lesson.host;
    const former = nth(voters, 2);
    const next = [...without(voters, former), outsider];
    await lesson.answer(quorate.reconfigure(next.map(({ id }) => id)));
    lesson.advance(1_000);
    const term = termOf(leaderOf(lesson, next));
    const entries = [{ term: term + 1, kind: 'noop' }];
    for (const to of next) sendMessage(former, to, run, { ...heartbeat, term: term + 1, entries });
    lesson.advance(500);
    expect(next.map(({ room }) => room.lab?.alive)).toEqual([true, true, true]);
    expect(next.map(termOf)).toEqual([term, term, term]);
    expect(await lesson.answer(former.quorate.submit(put))).toMatchObject({ ok: true });

    await lesson.answer(quorate.reconfigure([lesson.host.id, former.id]));
    expect(await lesson.answer(outsider.quorate.submit(put))).toMatchObject({ ok: true });
  });

  test('cannot commit a write on behalf of the host', async () => {
    const { lesson, run, voters, outsider } = await classWithOutsider('raft');
    const leader = leaderOf(lesson, voters);
    const [prevLogTerm, prevLogIndex] = [termOf(leader), leader.quorate.status().lastIndex ?? 0];
    const [term, client] = [prevLogTerm + 1, lesson.host.id];
    const envelope = { client, session: prevLogIndex + 1, sequence: 1, firstUnanswered: 1 };
    const entries = [
      encodeOpenSession(client, 'nonce'),
      encodeEnvelope({ ...envelope, operation: encodeOperation(put) }),
    ].map((command) => ({ term, kind: 'command', command }));
    const forged = { ...heartbeat, term, prevLogIndex, prevLogTerm, entries, leaderCommit: prevLogIndex + 2 };
    for (const to of voters) sendMessage(outsider, to, run, forged);
    lesson.advance(1_000);
    const read = lesson.host.quorate.submit({ op: 'get', path: put.path });
    expect(await lesson.answer(read)).toMatchObject({ value: null });
  });
});

const clientReply = { type: 'clientResponses', leader: null, applied: 0, responses: [] };
const digest = '0'.repeat(64);

test.each([
  ['raft', {}, 'server', { type: 'timeoutNow', term: 1 }],
  ['raft', {}, 'client', clientReply],
  ['zab', {}, 'server', { type: 'followerInfo', acceptedEpoch: 9 }],
  ['zab', { localReads: true }, 'server', { type: 'leaderInfo', epoch: 9 }],
  ['zab', { localReads: true }, 'client', clientReply],
  ['multi-paxos', {}, 'server', { type: 'fetch', from: 1 }],
  ['paxos', {}, 'server', { type: 'chosen', ballot: 1, value: { by: 'x', payload: encodeValue('forged') } }],
  ['pbft', {}, 'server', { type: 'commit', view: 0, sequence: 1, digest }],
  ['pbft', {}, 'client', { type: 'reply', view: 0, number: 1, tentative: false, results: [] }],
])(
  '%s %j: a %s drops a server message from a non-voting tab',
  async (protocol, options, instance, body) => {
    const { lesson, run, outsider } = await classWithOutsider(protocol, options);
    const { host } = lesson;
    await lesson.answer(host.quorate.pace.set(0.1));
    host.quorate.trace();
    lesson.advance(500);
    sendMessage(outsider, host, run, body, instance);
    const isDropped = (): boolean =>
      host.quorate
        .trace()
        .some(
          (event) => event.type === 'lost' && event.from === outsider.id && event.reason === 'unauthorised',
        );
    lesson.until(isDropped);
    expect(isDropped()).toBe(true);
  },
);

test('a server of one group cannot disturb another group', async () => {
  const lesson = virtualClass(6, 1);
  const { host, tabs } = lesson;
  const [ours, theirs] = [tabs.slice(0, 3), tabs.slice(3)];
  const groups = [ours, theirs].map((group) => group.map(({ id }) => id));
  await lesson.answer(host.quorate.groups.split(groups, { protocol: 'raft' }));
  const leader = leaderOf(lesson, ours);
  const { run, lastIndex } = leader.quorate.status();
  const [term, intruder] = [termOf(leader), nth(theirs, 0)];
  const requests = [{ request: 1, mode: 'write', body: encodeOpenSession(intruder.id, 'nonce') }];
  const configuration = { term: 0, index: 0 };
  sendMessage(intruder, leader, run ?? '', {
    type: 'clientRequests',
    client: intruder.id,
    hops: 0,
    configuration,
    requests,
  });
  sendMessage(intruder, leader, run ?? '', { ...heartbeat, term: term + 1 });
  lesson.advance(1_000);
  expect(leader.quorate.status()).toMatchObject({ reign: term, lastIndex });
});

test('a Raft newcomer catches up from a snapshot after all of the initial voters have been replaced', async () => {
  const lesson = virtualClass(5, 1);
  const { host, tabs } = lesson;
  const ids = tabs.map(({ id }) => id);
  const options = { snapshotEveryEntries: 10, snapshotTrailingEntries: 0 };
  await lesson.answer(host.quorate.start({ protocol: 'raft', voters: ids.slice(0, 3), options }));
  await lesson.answer(host.quorate.reconfigure(ids.slice(3, 4)));
  for (let write = 0; write < 12; write++) await lesson.answer(host.quorate.submit(put));
  await lesson.answer(host.quorate.reconfigure(ids.slice(3)));
  const voters = without(tabs, ...tabs.slice(0, 3));
  agreed(lesson, voters);
  expect(nth(voters, 1).quorate.status().appliedIndex).toBeGreaterThan(12);
});

test.each(runnableProtocols('log'))('%s: a student cannot write to the host’s chat path', async (protocol) => {
  const { lesson, outsider } = await classWithOutsider(protocol);
  const forged = outsider.quorate.submit({ op: 'put', path: `/chat/${lesson.host.id}`, value: 'No exam' });
  await expect(lesson.answer(forged)).rejects.toMatchObject({ code: 'bad-command' });
});

test.each(['anti-entropy', 'gossip'])(
  'a student cannot forge the record of a linked tab through %s',
  (way) => {
    const lesson = virtualClass(3, 1);
    const [host, ada, eve] = [lesson.host, lesson.tab(1), lesson.tab(2)];
    lesson.advance(1_000);
    const tab = {
      ...{ id: ada.id, publicKey: null, name: 'Forged', browser: '', joinedMs: 0, stamp: 2 ** 47, links: [] },
      ...{ watching: false, hidden: false, left: false, answered: 0, replayed: null, enlarged: null },
      lab: 'crashed' as const,
    };
    const payload = deflate(encodeSystem({ type: 'tab', tab }), eventWords);
    const relayed = { origin: ada.id, incarnation: 2 ** 47, sequence: 1, payload };
    const message: SystemMessage =
      way === 'gossip'
        ? { type: 'overlay', message: { type: 'gossip', message: relayed, round: 1, isRepair: false } }
        : { type: 'news', document: null, tabs: [tab], wantsBack: false };
    eve.mesh.send(host.id, 'control', encodeSystem(message));
    lesson.advance(100);
    expect(host.quorate.room().tabs.find(({ id }) => id === ada.id)).toMatchObject({
      name: ada.name,
      lab: 'idle',
    });
  },
);

test('a non-voting tab cannot pause a run by falsely reporting that the step condition was reached', async () => {
  const { lesson, run, outsider } = await classWithOutsider('raft');
  const { host } = lesson;
  host.room.change({ kind: 'pause', run, paused: false, until: 'commit', committed: 1_000 }, (error) =>
    expect(error).toBeNull(),
  );
  lesson.advance(500);
  const serial = host.room.run?.until?.serial ?? 0;
  outsider.mesh.send(host.id, 'control', encodeSystem({ type: 'reached', run, serial }));
  lesson.advance(500);
  expect(host.room.run).toMatchObject({ paused: false, until: { serial } });
});
