import { beforeEach, expect, test } from 'vitest';
import { openPhones } from '../../../testing/live/phones.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { performAction } from '../../workbench/actions/action.js';
import { adoptStrategy, followProtocol, listBehaviours } from '../../workbench/byzantine/actions.js';
import { chooseHeadline } from '../../workbench/headline/choose-headline.js';
import { getClusterMembers } from '../../workbench/members.js';
import { getPicture } from '../../workbench/picture/use-picture.js';
import { dismissViolation } from '../../workbench/safety/describe-violation.js';

beforeEach(() => stubBrowser());

test.each([
  ['leader', 'equivocating', /sent (?=.*an empty no-op to).*“tea” to .*Only one could get 3 votes/],
  ['student', 'equivocating', /sent a vote (?=.*for an empty no-op to).*for “tea” to /],
  ['student', 'forge-votes', /fail the signature check/],
  ['student', 'silent', /no votes\. A quorum needs only 3 of 4 nodes/],
  ['leader', 'silent', /no votes\. It stalled until a view change made \w+ the primary/],
  ['student', 'colluding', /starts once 2 nodes collude/],
] as const)(
  'if the %s chooses %s, every screen gives the outcome of the next command and its reason within 15 s',
  async (role, strategy, reason) => {
    const { phones, other, pass, [role]: own } = await openPhones('pbft', 1 / 40);
    performAction(adoptStrategy(own.id, strategy), own.stores);
    await pass(1_000);
    expect(getClusterMembers(other.stores).flatMap((each) => each.byzantineStrategies ?? [])).toEqual([
      strategy,
    ]);
    other.stores.commands.sendMessage('tea');
    await pass(15_000);
    for (const { read, explain } of phones) {
      expect(read()).toMatch(/, but .+ “tea” is committed\.$/);
      expect(explain()).toMatch(reason);
    }
    expect(own.read()).toMatch(/^You/);
    performAction(followProtocol(own.id), own.stores);
    await other.shows(/follows the protocol again/);
  },
);

test.each([
  ['silent', /Too many faults: “tea” must wait.* tolerate 1 faulty node, not 2/],
  ['colluding', /Too many faults: “tea” must wait.* not 2\. In \d+\ss, a backup asks/],
  ['equivocating', /Too many faults: nothing is guaranteed/],
] as const)('two backups that choose %s are called too many', async (strategy, sentence) => {
  const { leader, student, other, pass } = await openPhones('pbft', 1 / 40);
  for (const { id, stores } of [student, other]) performAction(adoptStrategy(id, strategy), stores);
  await pass(1_000);
  other.stores.commands.sendMessage('tea');
  await leader.shows(sentence, 5_000);
});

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
  await student.shows(/starts once 2 nodes collude/);
  performAction(adoptStrategy(leader.id, 'colluding'), leader.stores);
  await student.shows(/The next command/);
  other.stores.commands.sendMessage('tea');
  await other.shows(/^Agreement violated at entry 1\. .* voted for both/, 5_000);
  await pass(6_000);
  dismissViolation(other.stores);
  expect(other.read()).not.toContain('violated');
  await other.shows(/Agreement is already broken in this run/);
  expect(student.read()).toContain('violated');
});

test.each([
  ['raft', 'leader', 'equivocating', /(?=.*has “tea”).*has an empty no-op/],
  ['raft', 'student', 'silent', /silent, but .+ “tea” is committed/],
  ['paxos', 'leader', 'equivocating', /(?=.*has “tea”).*has “te`”/],
  ['reliable', 'leader', 'equivocating', /(?=.*has “tea”).*has “te`”/],
] as const)(
  '%s: if the %s chooses %s, every screen gives the outcome',
  async (protocol, role, strategy, effect) => {
    const { phones, leader, pass, [role]: own } = await openPhones(protocol);
    performAction(adoptStrategy(own.id, strategy), own.stores);
    await own.shows(/^You (lie|stay silent)/);
    await pass(500);
    leader.stores.commands.sendMessage('tea');
    for (const phone of phones) await phone.shows(effect, 8_000);
    await pass(2_000);
    expect(own.explain()).toMatch(effect);
  },
);

test.each([
  ['raft', /(?=.*has “tea”).*has “soup”/],
  ['zab', /(?=.*has “tea”).*has “soup”/],
  ['multi-paxos', /(?=.*has “tea”).*has “soup”/],
  ['pbft', /“tea” is committed\. .* sent (?=.*“soup” to).*“tea” to /],
] as const)(
  '%s: a leader lies with an earlier value, and the lie stays on every screen',
  async (protocol, lie) => {
    const { phones, leader, student, other, pass } = await openPhones(protocol, 1 / 40);
    student.stores.commands.sendMessage('soup');
    await pass(8_000);
    performAction(adoptStrategy(leader.id, 'equivocating'), leader.stores);
    await pass(1_000);
    other.stores.commands.sendMessage('tea');
    await pass(protocol === 'pbft' ? 300_000 : 15_000);
    for (const { explain } of phones) expect(explain()).toMatch(lie);
    const { isAboutLie, isViolation } = chooseHeadline(other.stores) ?? {};
    expect(protocol === 'pbft' ? isAboutLie : isViolation).toBe(true);
  },
);

test('colluders who start after a commit agree on that value as their lie', async () => {
  const { leader, student, other, pass } = await openPhones('pbft', 1 / 40);
  student.stores.commands.sendMessage('soup');
  await pass(8_000);
  for (const { id, stores } of [leader, student]) performAction(adoptStrategy(id, 'colluding'), stores);
  await pass(2_000);
  other.stores.commands.sendMessage('tea');
  await other.shows(/^Agreement violated at entry 2\. (?=.*has “tea”).*has “soup”/, 15_000);
});

test.each([0, 1, 2])(
  'gossip: every screen shows that node %i has equivocated at its next broadcast',
  async (i) => {
    const { phones, host, pass } = await openPhones('gossip');
    const own = phones[i] ?? expect.fail('too few tabs');
    // The first broadcast prunes the links that the tree does not need.
    host.stores.commands.sendMessage('soup');
    await pass(6_000);
    performAction(adoptStrategy(own.id, 'equivocating'), own.stores);
    await pass(1_000);
    own.stores.commands.sendMessage('tea');
    await pass(6_000);
    for (const { explain } of phones)
      expect(explain()).toMatch(/altered copy of “tea”|(?=.*has “tea”).*has “te`”/);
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

test('counts down to the replacement of a silent primary', async () => {
  const { leader, other } = await openPhones('pbft', 1 / 40);
  performAction(adoptStrategy(leader.id, 'silent'), leader.stores);
  await other.shows(/ stays silent/);
  other.stores.commands.sendMessage('tea');
  await other.shows(/In \d+\ss, a backup asks/, 3_000);
  await other.shows(/View change/, 12_000);
});
