import { beforeEach, expect, test } from 'vitest';
import { openPhones } from '../../../testing/live/phones.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { performAction } from '../../workbench/actions/action.js';
import { adoptStrategy, followProtocol, listBehaviours } from '../../workbench/byzantine/actions.js';
import { getClusterMembers } from '../../workbench/members.js';
import { getPicture } from '../../workbench/picture/use-picture.js';
import { dismissViolation } from '../../workbench/safety/describe-violation.js';

beforeEach(() => stubBrowser());

test.each([
  ['leader', 'equivocating', /sent (?=.*a null request to).*“tea” to .*, both as number 2/],
  ['student', 'equivocating', /sent a vote (?=.*for a null request to).*for “tea” to /],
  ['student', 'forge-votes', /sent “tea” in other nodes’ names/],
  ['student', 'silent', /sent nothing about “tea”, but the others committed it/],
  ['leader', 'silent', /sent nothing about “tea”\./],
] as const)(
  'if the %s chooses %s, every screen shows it at the next command',
  async (role, strategy, effect) => {
    const room = await openPhones('pbft', 1 / 4);
    const { phones, other, [role]: own } = room;
    other.stores.commands.sendMessage('pizza');
    await other.shows(/is committed/, 10_000);
    performAction(adoptStrategy(own.id, strategy), own.stores);
    await own.shows(/^You are Byzantine/);
    await other.shows(/ is Byzantine/);
    expect(getClusterMembers(other.stores).flatMap((each) => each.byzantineStrategies ?? [])).toEqual([
      strategy,
    ]);
    other.stores.commands.sendMessage('tea');
    for (const phone of phones) await phone.shows(effect, 3_000);
    expect(own.read()).toMatch(/^You/);
    await room.pass(1_500);
    expect(other.read()).toMatch(effect);
    performAction(followProtocol(own.id), own.stores);
    await other.shows(/follows the protocol again/);
  },
);

test.each(['equivocating', 'silent'] as const)(
  'no screen names a node that the host has secretly made %s',
  async (strategy) => {
    const { phones, host, student, other, pass } = await openPhones('pbft', 1);
    performAction(adoptStrategy(student.id, strategy, true), host.stores);
    await pass(500);
    expect(listBehaviours(host.stores, student.id)).toMatchObject([{ strategy }]);
    other.stores.commands.sendMessage('tea');
    for (let turn = 0; turn < 30; turn++) {
      await pass(100);
      for (const { read } of phones) expect(read()).not.toContain(host.stores.roster.nameOf(student.id));
      expect(student.read()).not.toMatch(/^You/);
    }
    expect(listBehaviours(student.stores, student.id)).toEqual([]);
  },
);

test('says what collusion still needs, and keeps the violation on each screen until it is dismissed there', async () => {
  const { leader, student, other, pass } = await openPhones('pbft', 1);
  performAction(adoptStrategy(student.id, 'colluding'), student.stores);
  await student.shows(/works only if the primary, .+, does too/);
  performAction(adoptStrategy(leader.id, 'colluding'), leader.stores);
  await student.shows(/Submit a command/);
  other.stores.commands.sendMessage('tea');
  await other.shows(/^Agreement violated\. 2 nodes are Byzantine/, 5_000);
  await pass(6_000);
  dismissViolation(other.stores);
  expect(other.read()).not.toContain('violated');
  expect(student.read()).toContain('violated');
});

test.each([
  ['raft', 'leader', 'equivocating', /sent (?=.*“tea” to).*a no-op entry to /],
  ['raft', 'student', 'silent', /sent nothing about “tea”, but the others committed it/],
  ['paxos', 'leader', 'equivocating', /sent (?=.*“tea” to).*“te`” to /],
  ['reliable', 'leader', 'equivocating', /sent (?=.*“tea” to).*“te`” to /],
] as const)(
  '%s: if the %s chooses %s, every screen says what it sent',
  async (protocol, role, strategy, effect) => {
    const { phones, leader, pass, [role]: own } = await openPhones(protocol);
    performAction(adoptStrategy(own.id, strategy), own.stores);
    await own.shows(/^You are Byzantine/);
    await pass(500);
    leader.stores.commands.sendMessage('tea');
    for (const phone of phones) await phone.shows(effect, 8_000);
    await pass(2_000);
    expect(own.read()).toMatch(effect);
    expect(own.read()).toMatch(/^(Safety violated. )?You/);
  },
);

test('a replay draws a node as Byzantine only for the time that it was', async () => {
  const {
    student,
    other: { stores },
    pass,
  } = await openPhones('pbft');
  const times = [stores.viewStore.liveMs()];
  const replay = () =>
    times.map((clusterMs) => {
      stores.viewStore.past.show(clusterMs);
      return getPicture(stores).actors.some(({ isByzantine }) => isByzantine);
    });
  for (const [action, expected] of [
    [adoptStrategy(student.id, 'silent'), [false, true]],
    [followProtocol(student.id), [false, true, false]],
  ] as const) {
    await pass(500);
    performAction(action, student.stores);
    await pass(1_000);
    times.push(stores.viewStore.liveMs());
    expect(replay()).toEqual(expected);
  }
});

test('says how an equivocation has ended', async () => {
  const { leader, other } = await openPhones('pbft', 1 / 4);
  other.stores.commands.sendMessage('pizza');
  await other.shows(/is committed/, 10_000);
  performAction(adoptStrategy(leader.id, 'equivocating'), leader.stores);
  await other.shows(/ is Byzantine/);
  other.stores.commands.sendMessage('tea');
  await other.shows(/equivocated, but only “tea” got 3 matching votes/, 10_000);
});

test('announces the replacement of a silent primary, which starts within half a minute at the default speed', async () => {
  const { leader, other } = await openPhones('pbft', 1 / 40);
  performAction(adoptStrategy(leader.id, 'silent'), leader.stores);
  await other.shows(/ is Byzantine/);
  other.stores.commands.sendMessage('tea');
  await other.shows(/The backups will time out/, 3_000);
  await other.shows(/^View change/, 27_000);
});
