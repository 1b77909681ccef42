import { concatBytes } from '@noble/hashes/utils.js';
import { maxCounter } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { expect, test, vi } from 'vitest';
import { raftActivity, startGroups } from '../../../testing/simulated-room/groups.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { initialProgress } from '../../api/labs.js';
import type { GroupActivity, LabProgress } from '../../api/types.js';
import { lowestRank, signGroupDocument } from '../state/document/group-document.js';
import type { MemberFacts } from '../state/document/member-record.js';
import type { SignedBody } from '../state/document/signed.js';
import { decodeControlMessage, encodeControlMessage } from '../transport/control-plane/messages.js';

const lab = { kind: 'lab', id: 'crash-raft' } as const;
const lunch = { topic: 'own', about: ['Lunch?'], choices: ['Pizza', 'Tea'] };

/** Ada, Jun and Eve are group 1, and Kim is group 2. */
async function startClass(activity: GroupActivity) {
  const sim = createSimulatedRoom(5, 1, { isFast: true });
  await startGroups(sim, [sim.tabs.slice(1, 4), sim.tabs.slice(4)], activity);
  const act = async (action: Promise<unknown>): Promise<void> => {
    await sim.waitFor(action);
    await sim.advanceWithPromises(500);
  };
  return {
    sim,
    act,
    teacher: sim.host.quorate,
    ada: sim.tab(1),
    jun: sim.tab(2),
    eve: sim.tab(3),
    kim: sim.tab(4),
  };
}

const getGroup = ({ quorate }: VirtualTab) => quorate.room().group ?? expect.fail('the tab has no group');
const getPlace = ({ room }: VirtualTab) => ({
  assignment: room.document?.groupWork?.assignment?.serial ?? 0,
  number: 1,
});

function signRecord(author: VirtualTab, facts: Partial<MemberFacts>, sequence = maxCounter): SignedBody {
  const body = encodeValue({
    host: author.room.document?.host,
    sequence,
    answers: [],
    solved: [],
    ...facts,
  });
  const signatures: (Uint8Array | null)[] = [];
  author.signer.sign(concatBytes(new TextEncoder().encode('quorate member record 1\n'), body), (each) =>
    signatures.push(each),
  );
  return {
    body,
    key: author.signer.publicKey,
    signature: (signatures[0] ?? expect.fail('no signature')).slice(),
  };
}

/** Signs a record which says that group 1 has solved a round. */
function claimRound(author: VirtualTab, round: number): SignedBody {
  const results = [{ round, verdict: 'elected', isSolved: true }];
  return signRecord(author, {
    solved: [{ ...getPlace(author), generation: 0, lab: lab.id, authors: [], results }],
  });
}

function setLab(tab: VirtualTab, fields: Partial<LabProgress>): Promise<void> {
  const before = getGroup(tab).lab ?? initialProgress;
  return tab.quorate.groups.setLab({ ...before, revision: before.revision + 1, ...fields });
}

const firstSolved = { phase: 'result', verdict: 'elected', verdicts: ['elected'], solved: [1] } as const;

function sendRecord(from: VirtualTab, to: VirtualTab, record: SignedBody): void {
  const key = { ...getPlace(from), generation: 0 };
  const message = {
    type: 'group',
    key,
    purpose: 'record',
    digest: 0,
    document: null,
    canReport: true,
  } as const;
  from.mesh.send(to.id, 'control', encodeControlMessage({ ...message, records: [record] }));
}

test('an answer does not change the group’s document', async () => {
  const { act, ada, jun } = await startClass(lab);
  const version = jun.room.document?.version;
  await act(ada.quorate.groups.answer('predict/1', 'a'));
  expect(getGroup(jun).answers).toEqual([{ question: 'predict/1', node: ada.id, choice: 'a' }]);
  expect(jun.room.document?.version).toBe(version);
});

test('a closed poll ignores an answer that was changed offline, and its author is notified', async () => {
  const { sim, act, ada, jun, eve } = await startClass(raftActivity);
  await act(ada.quorate.polls.open(lunch, { pausesRun: false }));
  await act(jun.quorate.polls.answer(0));
  jun.freeze();
  await act(ada.quorate.polls.close());
  for (const tab of [ada, eve]) tab.close();
  jun.kill();
  jun.open();
  await sim.advanceWithPromises(3_000);
  await act(jun.quorate.polls.answer(1));
  ada.open();
  await sim.advanceWithPromises(12_000);
  for (const tab of [ada, jun])
    expect(getGroup(tab).answers).toMatchObject([{ node: jun.id, choice: 'Pizza' }]);
  expect(jun.quorate.room().rejectedUpdates).toMatchObject([{ kind: 'conflict' }]);
  await expect(sim.waitFor(jun.quorate.polls.answer(1))).rejects.toMatchObject({ code: 'no-poll' });
});

test.each([
  ['ends', null],
  ['replaces', raftActivity],
])('a student alone at a table has lost no change when the teacher %s the lab', async (_, next) => {
  const { sim, act, teacher } = await startClass(lab);
  const kim = sim.tab(4).quorate;
  await act(kim.groups.setLab({ ...initialProgress, revision: 1, phase: 'play' }));
  await act(next === null ? teacher.groups.stop() : teacher.groups.start(next));
  expect(kim.room().groupWork?.assignment?.activity.kind).toBe(next?.kind);
  expect(kim.room().rejectedUpdates).toEqual([]);
});

test('a poll that is asked again, and a lab that is assigned again, start without answers', async () => {
  const { act, teacher, ada, jun } = await startClass(raftActivity);
  await act(ada.quorate.polls.open(lunch, { pausesRun: false }));
  await act(jun.quorate.polls.answer(0));
  await act(ada.quorate.polls.open(lunch, { pausesRun: false }));
  expect(ada.quorate.room().poll?.answered).toBe(0);
  await act(teacher.groups.start(lab));
  await act(jun.quorate.groups.answer('predict/1', 'a'));
  await act(teacher.groups.start(lab));
  expect(getGroup(ada).answers).toEqual([]);
});

test('a removal unsolves only a round that nobody else has seen solved', async () => {
  const { sim, act, teacher, ada, jun, eve } = await startClass(lab);
  await act(
    eve.quorate.groups.setLab({ ...initialProgress, revision: 1, verdicts: ['survived'], solved: [1] }),
  );
  sendRecord(eve, ada, claimRound(eve, 3));
  await sim.advanceWithPromises(12_000);
  expect(getGroup(jun).lab?.solved).toEqual([1, 3]);
  await act(teacher.members.remove(eve.id));
  for (const tab of [ada, jun]) expect(getGroup(tab).lab?.solved).toEqual([1]);
});

test('a member can pass on neither an outsider’s record, nor a forged or an outdated one', async () => {
  const { sim, act, ada, jun, eve, kim } = await startClass(lab);
  const facts = (choice: string) => ({ answers: [{ ...getPlace(eve), question: 'predict/1', choice }] });
  await act(jun.quorate.groups.answer('predict/1', 'a'));
  sendRecord(eve, ada, claimRound(kim, 1));
  sendRecord(eve, ada, { ...signRecord(eve, facts('forged')), key: jun.signer.publicKey });
  sendRecord(eve, ada, signRecord(jun, facts('outdated'), 1));
  await sim.advanceWithPromises(500);
  expect(getGroup(ada)).toMatchObject({ lab: null, answers: [{ node: jun.id, choice: 'a' }] });
});

test('a round that the group solves stays solved when a member who had claimed it is removed', async () => {
  const { sim, act, teacher, ada, jun, eve } = await startClass(lab);
  sendRecord(eve, ada, claimRound(eve, 1));
  await sim.advanceWithPromises(12_000);
  await act(setLab(ada, firstSolved));
  await act(teacher.members.remove(eve.id));
  expect(getGroup(jun).lab?.solved).toEqual([1]);
});

test('solved rounds carry over to the next assignment until one of their possible forgers is removed', async () => {
  const { act, teacher, jun, eve } = await startClass(lab);
  await act(setLab(eve, firstSolved));
  await act(teacher.groups.start(lab));
  expect(getGroup(jun).lab?.solved).toEqual([1]);
  await act(setLab(eve, { verdicts: ['elected', 'found'], solved: [1, 2] }));
  await act(teacher.members.remove(eve.id));
  await act(teacher.groups.start(lab));
  expect(getGroup(jun).lab).toBeNull();
});

test('a removal leaves a finished lab finished', async () => {
  const { act, teacher, ada, jun, eve } = await startClass(lab);
  await act(setLab(ada, { round: 2, verdicts: [null, 'found'], solved: [2] }));
  await act(setLab(eve, { round: 1, verdicts: ['elected', 'found'], solved: [1, 2] }));
  await act(setLab(ada, { round: 2, phase: 'finished' }));
  await act(teacher.members.remove(eve.id));
  expect(getGroup(jun).lab).toMatchObject({ phase: 'finished', solved: [1, 2] });
});

test('a lab with the longest possible id does not invalidate the records', async () => {
  const { act, teacher, ada, jun } = await startClass({ kind: 'lab', id: 'x'.repeat(80) });
  await act(setLab(ada, firstSolved));
  await act(teacher.groups.start(lab));
  await act(ada.quorate.groups.answer('predict/1', 'a'));
  expect(getGroup(jun).answers).toHaveLength(1);
});

test('a member cannot make a classmate sign a flood of records', async () => {
  const { sim, ada, eve } = await startClass(lab);
  const key = { ...getPlace(eve), generation: 0 };
  const document = eve.room.document ?? expect.fail('the tab has no document');
  const send = vi.spyOn(ada.mesh, 'send');
  for (let i = 0; i < 50; i++) {
    const results = [{ round: 1, verdict: `verdict ${i}`, isSolved: true }];
    signGroupDocument(
      eve.signer,
      { ...key, ...lowestRank, authors: [], results },
      { ...document, version: 100 + i },
      (signed) => {
        const message = { type: 'group', key, purpose: 'version', digest: 0, canReport: true } as const;
        eve.mesh.send(ada.id, 'control', encodeControlMessage({ ...message, document: signed }));
      },
    );
    sim.advance(20);
  }
  sim.advance(500);
  expect(getGroup(ada).lab?.verdicts).toEqual(['verdict 49']);
  const sent = send.mock.calls.flatMap(([to, lane, frame]) =>
    to === eve.id && lane === 'control' ? decodeControlMessage(frame) : [],
  );
  expect(sent.filter((message) => message.type === 'group' && message.purpose === 'record')).toHaveLength(1);
});

test('a student who was moved cannot write to the old group through a watcher', async () => {
  const { sim, act, teacher, ada, eve } = await startClass(lab);
  await act(teacher.groups.join(2, eve.id));
  const watcher = sim.openWatcher();
  await sim.advanceWithPromises(8_000);
  watcher.quorate.groups.show(1);
  await sim.advanceWithPromises(8_000);
  sendRecord(watcher, ada, claimRound(eve, 3));
  await sim.advanceWithPromises(500);
  expect(getGroup(ada).lab).toBeNull();
});

test('members agree on one of two records with the same sequence number', async () => {
  const { sim, ada, jun, eve } = await startClass(lab);
  sendRecord(eve, ada, claimRound(eve, 1));
  sendRecord(eve, jun, claimRound(eve, 2));
  await sim.advanceWithPromises(12_000);
  expect(getGroup(ada).lab?.solved).toHaveLength(1);
  expect(getGroup(jun).lab).toEqual(getGroup(ada).lab);
});

test('two members can call the teacher at the same moment', async () => {
  const { act, ada, jun } = await startClass(lab);
  await act(Promise.all([ada, jun].map(({ quorate }) => quorate.groups.callTeacher(true))));
  expect(getGroup(ada).isCalling).toBe(true);
});

test('a removal does not let a member who has missed a setting undo it', async () => {
  const { sim, act, teacher, ada, jun, eve } = await startClass(raftActivity);
  ada.close();
  await act(eve.quorate.groups.callTeacher(true));
  jun.close();
  await act(teacher.members.remove(eve.id));
  ada.open();
  await sim.advanceWithPromises(10_000);
  for (const speed of [0.5, 0.25]) await act(ada.quorate.speed.set(speed));
  jun.open();
  await sim.advanceWithPromises(15_000);
  expect([ada, jun].map((tab) => getGroup(tab).isCalling)).toEqual([true, true]);
});
