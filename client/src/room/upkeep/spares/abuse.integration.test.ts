import { expect, test } from 'vitest';
import { claimSeat, returnWithoutStorage, startGroups } from '../../../../testing/simulated-room/groups.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';
import { promisify } from '../../api/async-commands.js';
import { checkControlPermission } from '../../state/changes/permissions.js';
import { signNextDocumentVersion } from '../../state/document/sign-document.js';
import { registerSpare } from './registration.js';

const lab = { kind: 'lab', id: 'crash-raft' } as const;

async function startClass() {
  const sim = createSimulatedRoom(4, 1, { isFast: true });
  const [ada, eve, outsider] = [sim.tab(1), sim.tab(2), sim.tab(3)];
  outsider.close();
  outsider.clearStorage();
  await startGroups(sim, [[ada, eve]], lab);
  const register = (holder: VirtualTab, key: VirtualTab) =>
    sim.waitFor(promisify((done) => registerSpare(holder.room, 0, key.signer, done)));
  return { sim, ada, eve, outsider, teacher: sim.host.quorate, register };
}

async function startStudyGroup() {
  const sim = createSimulatedRoom(3, 1, { isFast: true });
  await sim.waitFor(sim.host.quorate.groups.split(3, { includesHost: true }));
  await sim.waitFor(sim.host.quorate.groups.start(lab));
  sim.advance(3_000);
  return { sim, jun: sim.tab(1), eve: sim.tab(2) };
}

test('a holder cannot become a spare, which would hide its own spares from removal', async () => {
  const { sim, ada, eve, outsider, register } = await startClass();
  await register(eve, outsider);
  eve.close();
  sim.advance(2_000);
  await startGroups(sim, [[ada]], lab);
  await expect(register(ada, eve)).rejects.toMatchObject({ code: 'not-allowed' });
});

test('an outsider with a spare’s key is listed, answers for nobody, and leaves a locked room with the groups', async () => {
  const { sim, eve, outsider, teacher, register } = await startClass();
  const { room } = sim.host;
  await sim.waitFor(teacher.members.lock());
  await register(eve, outsider);
  outsider.open();
  sim.advance(3_000);
  const { ticket } = outsider.room.admission;
  expect(teacher.members.list()).toContainEqual(expect.objectContaining({ id: eve.id, spares: 1 }));
  await expect(sim.waitFor(outsider.quorate.groups.answer('lunch', 'tea'))).rejects.toMatchObject({
    code: 'no-group',
  });
  await sim.waitFor(teacher.groups.merge());
  expect(room.admission.isRevoked(ticket)).toBe(true);
  await sim.waitFor(
    promisify((done) => room.change({ kind: 'setStudentPermissions', permissions: 'everything' }, done)),
  );
  expect(checkControlPermission(room.roomVersion, outsider.id)).toBe('not-host');
});

test('a claim ends when the student returns, and the teacher can trace and undo a confirmed one', async () => {
  const { sim, ada, eve, outsider, teacher } = await startClass();
  ada.close();
  await claimSeat(sim, outsider, ada.id);
  ada.open();
  sim.advance(3_000);
  expect(teacher.room().groupWork?.claims).toEqual([]);
  ada.close();
  await sim.waitFor(eve.quorate.groups.answerClaim(await claimSeat(sim, outsider, ada.id), true));
  expect(teacher.members.list()).toContainEqual(
    expect.objectContaining({ id: outsider.id, confirmedBy: eve.id }),
  );
  await sim.waitFor(teacher.members.remove(outsider.id));
  await sim.waitFor(teacher.members.readmit(ada.id));
  ada.open();
  sim.advanceUntil(() => sim.host.room.reachability.isPresent(ada.id));
});

test('the founder revokes a co-host’s former key even if its successor was removed first', async () => {
  const { sim, jun, eve } = await startStudyGroup();
  const former = eve.id;
  sim.host.close();
  await returnWithoutStorage(sim, eve, jun);
  await sim.waitFor(jun.quorate.members.remove(eve.id));
  sim.host.open();
  sim.advance(10_000);
  expect(sim.host.room.document?.removed).toEqual([eve.id, former]);
});

test('a member who is not a co-host chooses the activity, but not the seating', async () => {
  const { sim, eve } = await startStudyGroup();
  const { quorate } = sim.host;
  const groups = quorate.room().groupWork?.groups;
  await sim.waitFor(quorate.members.dismiss(eve.id));
  sim.advance(2_000);
  const start = { serial: 99, activity: lab, groups: [{ number: 1, members: [eve.id] }] };
  await sim.waitFor(promisify((done) => eve.room.change({ kind: 'assign', start }, done)));
  expect(quorate.room().groupWork).toMatchObject({ groups, assignment: { serial: 99 } });
});

test('a document that lists the founder as a spare is invalid, because it would block every later change', async () => {
  const { sim, eve } = await startStudyGroup();
  const base = eve.room.roomVersion ?? expect.fail('the tab has no document');
  const signWithSpare = (node: string) =>
    new Promise((resolve) => {
      const document = { ...base.document, spares: [{ node, holder: eve.id, slot: 0 }] };
      signNextDocumentVersion(eve.signer, base, document, base.coHostList.coHosts, resolve);
    });
  expect(await signWithSpare('a'.repeat(eve.id.length))).not.toBeNull();
  expect(await signWithSpare(sim.host.id)).toBeNull();
});
