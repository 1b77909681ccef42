import { assert, maxCounter } from '@quorate/protocols/core';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { startRoomLab } from '../../../testing/labs/room-lab.js';
import { createSigner } from '../../../testing/room/fixtures.js';
import { lunch, repeat } from '../../../testing/simulated-room/floods.js';
import { raftActivity, startGroups } from '../../../testing/simulated-room/groups.js';
import { createSimulatedRoom, type SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { initialProgress } from '../../activities/lab/progress.js';
import type { GroupLessonProgress, LabProgress } from '../../api/types.js';
import { changeRoomDocument } from '../api/async-commands.js';
import { requireGroup } from '../state/changes/activity-checks.js';
import type { RoomDocument } from '../state/document/document.js';
import { lowestRank, maxAuthors, signGroupDocument } from '../state/document/group-document.js';
import { LabProgressSchema } from '../state/document/lab.js';
import { encodeControlMessage } from '../transport/control-plane/messages.js';

const lesson = { kind: 'lesson', id: 'leader-election' } as const;
const firstStep = { revision: 1, move: 0, step: 1, furthestStep: 1, view: null };
const lab = { kind: 'lab', id: 'crash-raft' } as const;

/** Eve has the first seat, so her tab coordinates the group and is its only link to the teacher. */
async function startGroup(activity = raftActivity) {
  const sim = createSimulatedRoom(5, 1, { isFast: true });
  await startGroups(sim, 4, activity);
  return { sim, teacher: sim.host.quorate, eve: sim.tab(1), ada: sim.tab(2), jun: sim.tab(3) };
}

async function startLab() {
  const sim = createSimulatedRoom(5, 1, { isFast: true, hasSpares: true });
  await sim.waitFor(sim.host.quorate.groups.split(4));
  const [players] = await startRoomLab(sim, lab.id);
  assert(players !== undefined, 'there is no group');
  const driver = players.driverOf(sim.tab(2).id);
  const play = async (round = 1): Promise<void> => {
    await sim.waitFor(players.until(() => driver.progress.round === round));
    await sim.waitFor(driver.start());
    await sim.waitFor(players.until(() => driver.progress.phase === 'play'));
  };
  return { sim, driver, play };
}

function getKey({ room }: VirtualTab) {
  return { assignment: room.document?.groupWork?.assignment?.serial ?? 0, number: 1, generation: 0 };
}

/** Sends the other members a version of the group's document that supersedes theirs. */
function forge(
  eve: VirtualTab,
  change: (document: RoomDocument) => Partial<RoomDocument>,
  authors: string[] = [],
): void {
  const [{ document, page }, key] = [eve.room, getKey(eve)];
  assert(document !== null, 'the tab has no document');
  const header = { ...key, ...lowestRank, authors, progress: Math.floor(page.scheduler.dateMs()) };
  const forged = { ...document, version: document.version + 1, ...change(document) };
  signGroupDocument(eve.signer, header, forged, (signed) => {
    const message = { type: 'group', key, purpose: 'version', digest: 0, canReport: true } as const;
    for (const member of requireGroup(document).members.slice(1))
      eve.mesh.send(member, 'control', encodeControlMessage({ ...message, document: signed }));
  });
}

function forgeLesson(eve: VirtualTab, fields: Partial<GroupLessonProgress>): void {
  forge(eve, (document) => ({ group: { ...requireGroup(document), lesson: { ...firstStep, ...fields } } }));
}

function forgeLab(eve: VirtualTab, fields: Partial<LabProgress>): void {
  forge(eve, (document) => ({
    version: document.version + 1,
    group: { ...requireGroup(document), lab: { ...initialProgress, ...fields } },
  }));
}

async function expel(sim: SimulatedRoom, eve: VirtualTab): Promise<void> {
  sim.advance(500);
  eve.ignoresRemoval = true;
  await sim.waitFor(sim.host.quorate.members.lock());
  await sim.waitFor(sim.host.quorate.members.remove(eve.id));
  sim.advance(8_000);
}

test('a lesson follows the teacher’s move although a member has forged a later one', async () => {
  const { sim, teacher, eve, ada } = await startGroup(lesson);
  forgeLesson(eve, { move: maxCounter });
  sim.advance(500);
  await sim.waitFor(teacher.groups.moveTo(3));
  sim.advance(500);
  expect(ada.quorate.room().group?.lesson?.step).toBe(3);
  await expel(sim, eve);
  expect(ada.quorate.room().group?.lesson?.step).toBe(3);
});

describe('after the removal of a member', () => {
  test.each([
    ['used up its attempts', { attempt: maxCounter }],
    ['finished it in a round that does not exist', { round: 8, phase: 'finished' }],
  ] as const)('who has %s, the lab can be played', async (_, fields) => {
    const { sim, play } = await startLab();
    forgeLab(sim.tab(1), fields);
    sim.advance(500);
    expect(sim.tab(2).quorate.room().group?.lab).toMatchObject(fields);
    await expel(sim, sim.tab(1));
    await play();
  });

  test('who has padded the list of authors, her changes are discarded', async () => {
    const { sim, eve, ada } = await startGroup(lesson);
    const invented = Array.from({ length: maxAuthors - 1 }, (_, i) => String(i).padStart(64, 'x'));
    forge(eve, () => ({ speed: 0.001 }), [eve.id, ...invented]);
    sim.advance(500);
    await sim.waitFor(changeRoomDocument(ada.room, { kind: 'countersign' }));
    expect(ada.room.document?.speed).toBe(0.001);
    await expel(sim, eve);
    expect(ada.room.document?.speed).toBe(1);
  });

  test('who has used up its revisions and moves, the lesson continues and follows the teacher', async () => {
    const { sim, teacher, eve, ada } = await startGroup(lesson);
    for (const exhausted of [{ move: maxCounter }, { revision: maxCounter }]) {
      forgeLesson(eve, exhausted);
      sim.advance(500);
      expect(ada.quorate.room().group?.lesson?.revision).toBeLessThan(maxCounter);
    }
    expect(ada.quorate.room().group?.lesson?.move).toBe(maxCounter);
    await expel(sim, eve);
    await sim.waitFor(teacher.groups.moveTo(3));
    sim.advanceUntil(() => ada.quorate.room().group?.lesson?.step === 3);
  });

  test.each([false, true])(
    'who has invented a lesson, free experiments work (moved first: %s)',
    async (isMoved) => {
      const { sim, teacher, eve, ada } = await startGroup();
      forgeLesson(eve, {});
      sim.advance(500);
      if (isMoved) await sim.waitFor(teacher.groups.join(2, eve.id));
      await expel(sim, eve);
      expect(ada.quorate.room().group?.lesson).toBeNull();
      expect(ada.room.run?.voters).toEqual(sim.tabs.slice(2).map(({ id }) => id));
      expect(await sim.waitFor(ada.quorate.submit(lunch))).toMatchObject({ ok: true });
    },
  );

  test('who has forged a finished lab, a round can be played again', async () => {
    const { sim, driver, play } = await startLab();
    forgeLab(sim.tab(1), { round: 5, phase: 'finished', verdicts: Array(5).fill('survived') });
    await expel(sim, sim.tab(1));
    await sim.waitFor(driver.open(1));
    await play();
  });

  test('who has taken no part, the round continues', async () => {
    const { sim, driver, play } = await startLab();
    const [ada, absent] = [sim.tab(2), sim.tab(4)];
    absent.close();
    sim.advance(15_000);
    await sim.waitFor(driver.open(3));
    await play(3);
    const { run, attemptId } = driver.progress;
    await sim.waitFor(sim.host.quorate.members.remove(absent.id));
    await sim.advanceWithPromises(8_000);
    expect(driver.progress).toMatchObject({ phase: 'play', run, attemptId });
    expect(await sim.waitFor(ada.quorate.submit(lunch))).toMatchObject({ ok: true });
  });

  test('who arrived during a step, the lesson continues', async () => {
    const { sim, teacher, ada } = await startGroup(lesson);
    await sim.waitFor(ada.quorate.groups.setLesson({ ...firstStep, step: 2 }));
    const { node } = createSigner();
    await sim.waitFor(changeRoomDocument(sim.host.room, { kind: 'seat', seats: [{ node, group: 1 }] }));
    await sim.waitFor(changeRoomDocument(sim.host.room, { kind: 'remove', nodes: [node], admitted: [] }));
    sim.advance(8_000);
    expect(ada.quorate.room().group?.lesson?.step).toBe(2);
    await sim.waitFor(teacher.groups.moveTo(3));
    sim.advanceUntil(() => ada.quorate.room().group?.lesson?.step === 3);
  });

  test.each(['signed', 'requested'])(
    'who has %s a change and left, the round restarts although others have signed since',
    async (way) => {
      const { sim, eve, ada, jun } = await startGroup(lab);
      const forged = v.parse(LabProgressSchema, { ...initialProgress, revision: 1, attempt: maxCounter });
      const command = { type: 'change', change: { kind: 'setLab', lab: forged } } as const;
      if (way === 'signed') forgeLab(eve, forged);
      else eve.mesh.send(ada.id, 'control', encodeControlMessage({ type: 'command', id: 1, command }));
      for (const { quorate } of [ada, jun]) {
        sim.advance(500);
        await sim.waitFor(quorate.groups.answer('lunch', 'pizza'));
      }
      expect(jun.quorate.room().group?.lab?.attempt).toBe(maxCounter);
      eve.close();
      await expel(sim, eve);
      expect(jun.quorate.room().group?.lab?.attempt).toBe(0);
    },
  );

  test('who has reported the highest revision, the teacher sees the group’s real progress', async () => {
    const { sim, teacher, eve } = await startGroup(lab);
    const honest = eve.room.groupReports.buildReport()?.report;
    assert(honest !== undefined, 'the group has no report');
    const report = { ...honest, lab: { ...initialProgress, round: 3, revision: maxCounter } };
    eve.room.groupReports.buildReport = () => ({ report, fingerprint: 'forged' });
    sim.advanceUntil(() => teacher.groups.list()[0]?.report?.lab?.round === 3);
    await expel(sim, eve);
    expect(teacher.groups.list()).toMatchObject([{ isReporting: true, report: { lab: null } }]);
  });

  test('the group keeps its round, its verdicts and the others’ answers, even if their tabs were closed', async () => {
    const { sim, eve, ada, jun } = await startGroup(lab);
    const progress = { round: 2, verdicts: ['survived'] };
    await sim.waitFor(eve.quorate.groups.setLab({ ...initialProgress, ...progress, revision: 1 }));
    for (const { quorate } of [ada, eve]) await sim.waitFor(quorate.groups.answer('lunch', 'pizza'));
    sim.advance(500);
    for (const tab of sim.tabs.slice(2)) tab.close();
    await expel(sim, eve);
    jun.open();
    sim.advanceUntil(() => jun.room.document?.removed.length === 1);
    jun.close();
    jun.open();
    sim.advance(8_000);
    expect(jun.quorate.room().group).toMatchObject({ lab: progress, answers: [{ node: ada.id }] });
  });
});

describe('a member cannot get a classmate reported', () => {
  test('by overwriting the changes that the classmate then reapplies', async () => {
    const { sim, teacher, eve, ada } = await startGroup(lab);
    for (let i = 0; i < 64; i++) await sim.waitFor(ada.quorate.groups.answer('lunch', `${i}`));
    repeat(sim, 30, 100, () => forge(eve, () => ({ changes: [] })));
    sim.advance(6_000);
    expect(teacher.room().quotaReports).toEqual([]);
  });

  test('by padding the document that the classmate then sends', async () => {
    const { sim, teacher, eve, ada } = await startGroup();
    const options = { padding: new Uint8Array(700_000) };
    forge(eve, ({ runs }) => ({ runs: runs.map((run) => ({ ...run, options, running: false })) }));
    sim.advance(500);
    for (let i = 0; i < 70; i++) {
      await sim.waitFor(ada.quorate.groups.answer('lunch', `${i}`));
      sim.advance(20);
    }
    sim.advance(6_000);
    expect(teacher.room().quotaReports).toEqual([]);
  });
});
