import { createCustomProtocol } from '@quorate/grader/programs';
import type { Submission } from '@quorate/protocols/custom';
import { beforeEach, expect, test, vi } from 'vitest';
import { loadEngine, readExample } from '../../../../shared/grader/testing/programs.js';
import { SimulatedConnection } from '../../../testing/dev/simulated-connection.js';
import { PhoneRoom } from '../../../testing/lab-fuzzer/phone-room.js';
import { createTabStores } from '../../../testing/live/stores.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { raftActivity } from '../../../testing/simulated-room/groups.js';
import { getDraft, programConsents } from '../../storage/code.js';
import { stripMarkup } from '../../ui/text/sentence.js';
import { switchProtocol } from '../../workbench/frame/ProtocolMenu.js';
import { chooseHeadline } from '../../workbench/headline/choose-headline.js';
import { listOutcomes } from '../../workbench/history/outcomes.js';
import { findRunningProgram, runProgram } from './actions.js';
import { chooseSource, saveConsent } from './consent.js';

const turnMs = 100;

beforeEach(() => stubBrowser());

const readProgram = (assignment: string): Submission => ({
  assignment,
  source: readExample(`${assignment}.ts`),
});

/** Opens a free cluster with a learner and a friend, and the learner's screen. */
async function openCluster() {
  const engine = await loadEngine();
  const instances = await Promise.all(Array.from({ length: 12 }, engine.instantiate));
  const room = new PhoneRoom(2, 1, 30, { isStudyGroup: true });
  const [learner, friend] = [room.host, room.tab(1)];
  const loadedAt = new Set<string>();
  for (const tab of [learner, friend]) {
    tab.close();
    tab.loadProgram = ({ assignment, source }) => {
      loadedAt.add(tab.id);
      return createCustomProtocol(assignment, source, instances);
    };
    tab.open();
    await room.advanceWithPromises(2_000);
  }
  await room.waitFor(learner.quorate.speed.set(1 / 4));
  await room.waitFor(learner.quorate.groups.split(9, { includesHost: true }));
  await room.waitFor(learner.quorate.groups.start(raftActivity));
  const connection = new SimulatedConnection(2);
  connection.attach(room, learner);
  const stores = createTabStores(connection);
  const pass = async (durationMs: number): Promise<void> => {
    for (let ms = 0; ms < durationMs; ms += turnMs) {
      await room.advanceWithPromises(turnMs);
      await vi.advanceTimersByTimeAsync(turnMs);
    }
  };
  const run = async (program: Submission): Promise<void> => {
    await room.waitFor(Promise.resolve(runProgram(program).perform(stores, null)));
    await pass(5_000);
  };
  const read = () => {
    const { text = '', why = '' } = chooseHeadline(stores) ?? {};
    return {
      headline: stripMarkup(`${text} ${why}`),
      soFar: listOutcomes(stores).map((each) => stripMarkup(each.text)),
    };
  };
  await pass(3_000);
  return { room, learner, friend, loadedAt, stores, pass, run, read };
}

test('runs a draft on spares, and makes a friend a voter only once they have agreed', async () => {
  const { room, learner, friend, loadedAt, stores, pass, run } = await openCluster();
  const listVoters = () => learner.quorate.status().voters;
  await run(readProgram('ping'));
  expect(listVoters()).toHaveLength(4);
  expect(listVoters()).not.toContain(friend.id);
  expect([...loadedAt]).toEqual([learner.id]);

  friend.room.presence.own.publish({ joinsProgram: true });
  await pass(5_000);
  expect(listVoters()).toContain(friend.id);
  expect(await room.waitFor(friend.quorate.propose({ type: 'ping', to: 'n1' }))).toMatchObject({
    value: 'pong',
  });

  friend.room.presence.own.publish({ joinsProgram: false });
  await room.waitFor(Promise.resolve(switchProtocol('paxos').perform(stores, null)));
  await pass(1_000);
  expect(learner.quorate.status().protocol).toBe('paxos');
  expect(listVoters()).toContain(friend.id);
});

test('gives a node another member’s source only with its user’s consent', async () => {
  const { friend, pass } = await openCluster();
  await pass(3_000);
  const code = friend.quorate.room().code;
  programConsents.at(code).erase();
  const choose = (source: string) => chooseSource(friend.room, { assignment: 'ping', source });
  saveConsent(code, { started: 'mine' });
  expect([choose('mine'), choose('theirs')]).toEqual(['mine', null]);
  saveConsent(code, { choice: 'own' });
  expect(choose('theirs')).toBeNull();
  getDraft('ping').save({ source: 'draft' });
  expect(choose('theirs')).toBe('draft');
  saveConsent(code, { choice: 'same' });
  expect(choose('theirs')).toBe('theirs');
});

test('does not run the draft of a user who only watches, if another member starts everyone’s own code', async () => {
  const { friend } = await openCluster();
  const { code } = friend.quorate.room();
  const choose = () => chooseSource(friend.room, { assignment: 'ping', source: null });
  getDraft('ping').save({ source: 'draft' });
  programConsents.at(code).erase();
  saveConsent(code, { wasAsked: true });
  expect(choose()).toBeNull();
  saveConsent(code, { choice: 'own' });
  expect(choose()).toBe('draft');
});

test('needs consent even if the host signs a list of co-hosts like a teacher’s', async () => {
  const { friend } = await openCluster();
  const version = friend.room.roomVersion ?? expect.fail();
  const { code, groupWork } = version.document;
  const { appointments: _, ...list } = version.coHostList;
  const choose = (includesHost: boolean) => {
    const document = { ...version.document, groupWork: groupWork && { ...groupWork, includesHost } };
    const roomVersion = { ...version, document, coHostList: { ...list, coHosts: [friend.id] } };
    return chooseSource({ roomVersion }, { assignment: 'ping', source: 'theirs' });
  };
  programConsents.at(code).erase();
  expect([choose(true), choose(false)]).toEqual([null, 'theirs']);
  saveConsent(code, { wasAsked: true });
  expect(choose(false)).toBeNull();
});

test('asks for the consent that it needs in a room of several groups without a teacher', async () => {
  const { room, learner, friend, stores, pass } = await openCluster();
  const { groups } = learner.quorate;
  programConsents.at(learner.quorate.room().code).erase();
  await room.waitFor(groups.stop());
  await room.waitFor(groups.split([[learner.id], [friend.id]], { includesHost: true }));
  const options = readProgram('ping');
  await room.waitFor(groups.start({ kind: 'protocol', protocol: 'custom', options }));
  await pass(5_000);
  expect(chooseSource(learner.room, options)).toBeNull();
  expect(findRunningProgram(stores)).toMatchObject({ choice: null, author: learner.id });
});

test.each([
  ['ping', { type: 'ping', to: 'n2' }, /replied “pong”\./],
  ['reliable-broadcast', { type: 'broadcast', value: 'tea' }, /Every node delivered “tea”\./],
  ['paxos', { type: 'propose', value: 'tea' }, /Every node decided “tea”\./],
  ['pbft', { type: 'submit', operation: 'tea' }, /Every node executed “tea”\./],
])(
  'shows the outcome of a request to %s in the headline and So far',
  async (assignment, request, outcome) => {
    const { room, learner, pass, run, read } = await openCluster();
    await run(readProgram(assignment));
    await room.waitFor(learner.quorate.propose(request));
    await pass(3_000);
    const { headline, soFar } = read();
    expect(headline).toMatch(outcome);
    expect(soFar.filter((line) => outcome.test(line))).toHaveLength(1);
    expect(soFar.join()).not.toContain('null');
  },
);

test('names the line of an error that stops every node, and runs the corrected draft', async () => {
  const { run, read } = await openCluster();
  await run({
    assignment: 'election',
    source: 'export default {\n  onStart() { throw new Error("pizza"); },\n};',
  });
  expect(read().headline).toMatch(/Uncaught exception.*pizza \(line 2\)/);
  expect(read().soFar).toEqual([expect.stringMatching(/stopped: Uncaught exception \(line 2\)\.$/)]);
  const onStart = 'onStart(node) { if (node.id === "n2") node.output({ type: "leader", term: 1 }); }';
  await run({ assignment: 'election', source: `export default { ${onStart} };` });
  expect(read().soFar).toContainEqual(expect.stringMatching(/became the leader of epoch 1/));
});
