import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { maxCounter, seedRandom } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { encodePolicy, signalingLimits } from '@quorate/runtime/wire';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { createFakeSignature } from '../../../../testing/net/virtual-identity.js';
import { createRunEntry, runSigningSynchronously } from '../../../../testing/room/fixtures.js';
import { HostileSigner } from '../../../../testing/room-fuzzer/hostile-signer.js';
import { raftActivity, startGroups, startStudyGroup } from '../../../../testing/simulated-room/groups.js';
import {
  createSimulatedRoom,
  type SimulatedRoom,
} from '../../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';
import { changeRoomDocument } from '../../api/async-commands.js';
import type { RoomDocument } from '../../state/document/document.js';
import { listDistrusted } from '../../state/document/replaced-keys.js';
import { signNextDocumentVersion } from '../../state/document/sign-document.js';
import type { RoomDocumentVersion, SignedDocument } from '../../state/document/signed.js';
import { encodeControlMessage } from '../../transport/control-plane/messages.js';

type Edit = (document: RoomDocument, eve: string) => Partial<RoomDocument>;

beforeEach(() => {
  vi.spyOn(console, 'warn').mockImplementation(() => undefined);
});

/** Signs the current room document with other fields, as a modified co-host can. */
function forge({ room, signer, id }: VirtualTab, edit: Edit): RoomDocumentVersion {
  const base = room.roomVersion ?? expect.unreachable();
  const document = { ...base.document, version: base.document.version + 1, ...edit(base.document, id) };
  return runSigningSynchronously((done) =>
    signNextDocumentVersion(signer, base, document, base.coHostList.coHosts, done),
  );
}

function publish({ room, mesh }: VirtualTab, document: SignedDocument): void {
  for (const peer of room.reachability.peers)
    mesh.send(peer, 'control', encodeControlMessage({ type: 'sync', document, tabs: [] }));
}

const conflict = { code: 'conflict' };

const inventIds = (count: number, prefix = 'x') =>
  Array.from({ length: count }, (_, i) => String(i).padStart(64, prefix));

const changeAssignment = ({ groupWork: work }: RoomDocument, fields: object): Partial<RoomDocument> => ({
  groupWork: work?.assignment ? { ...work, assignment: { ...work.assignment, ...fields } } : null,
});

describe('a proposal that a student has kept', () => {
  async function openClass(seed = 1) {
    const sim = createSimulatedRoom(6, seed, { isFast: true });
    const [teacher, eve, stranger, ada] = [sim.host, sim.tab(1), sim.tab(2), sim.tab(3)];
    stranger.close();
    stranger.clearStorage();
    await sim.advanceWithPromises(10_000);
    await startGroups(sim, [[...sim.tabs.slice(3), eve]]);
    await sim.advanceWithPromises(5_000);
    const hostile = new HostileSigner(sim, eve, seedRandom(seed, 'Eve'));
    /** Makes a request while Eve, who does not reply, is the only witness awake. */
    const withhold = async (author: VirtualTab, request: () => Promise<void>): Promise<void> => {
      const asleep = sim.openTabs.filter((tab) => tab !== author && tab !== eve);
      const kept = hostile.withheld;
      hostile.isWithholding = true;
      for (const tab of asleep) tab.setHidden(true);
      sim.advance(200);
      for (const tab of asleep) tab.freeze();
      await sim.advanceWithPromises(2_000);
      await sim.waitFor(Promise.allSettled([request()]));
      for (const tab of asleep) tab.thaw();
      for (const tab of asleep) tab.setHidden(false);
      await sim.advanceWithPromises(5_000);
      expect(hostile.withheld).toBeGreaterThan(kept);
    };
    const expectRevocation = async ({ quorate: { members } }: VirtualTab): Promise<void> => {
      await sim.waitFor(members.lock());
      await sim.waitFor(members.remove(eve.id));
      await sim.advanceWithPromises(1_000);
      hostile.replayEverything();
      stranger.open();
      await sim.advanceWithPromises(5_000);
      for (const policy of [sim.server.policy, teacher.room.admission.policy, ada.version?.policy])
        expect(policy).toMatchObject({ admission: { locked: true }, removed: [eve.id] });
      expect(stranger.refusal).toBe('room-locked');
    };
    return { sim, teacher, eve, ada, hostile, withhold, expectRevocation };
  }

  test.each([1, 2, 3])('cannot undo a later lock and removal (seed %i)', async (seed) => {
    const { teacher, withhold, expectRevocation } = await openClass(seed);
    await withhold(teacher, () => teacher.quorate.groups.stop());
    await expectRevocation(teacher);
  });

  test('cannot undo a later lock even briefly when she publishes its document', async () => {
    const { sim, teacher, ada, hostile, withhold } = await openClass();
    await withhold(teacher, () => teacher.quorate.groups.stop());
    await sim.waitFor(teacher.quorate.members.lock());
    await sim.advanceWithPromises(1_000);
    teacher.close();
    hostile.replayEverything();
    await sim.advanceWithPromises(1_000);
    expect(ada.room.document?.admission.locked).toBe(true);
  });

  test.each([
    ['the host', 'a co-host'],
    ['a co-host', 'the host'],
    ['a co-host', 'a co-host'],
  ])('from %s cannot undo a removal by %s', async (author, remover) => {
    const { sim, teacher, ada, eve, hostile, withhold } = await openClass();
    const select = (role: string): VirtualTab => (role === 'the host' ? teacher : ada);
    await sim.waitFor(teacher.quorate.members.appoint(ada.id));
    await sim.advanceWithPromises(1_000);
    await withhold(select(author), () => select(author).quorate.groups.stop());
    await sim.waitFor(select(remover).quorate.members.remove(eve.id));
    await sim.advanceWithPromises(1_000);
    hostile.replayEverything();
    expect(sim.server.policy?.removed).toEqual([eve.id]);
  });

  test('of her own appointment cannot undo a lock and removal after the host has reloaded', async () => {
    const { sim, teacher, ada, eve, withhold, expectRevocation } = await openClass();
    await sim.waitFor(teacher.quorate.members.appoint(ada.id));
    await withhold(teacher, () => teacher.quorate.members.appoint(eve.id));
    expect(teacher.version?.coHostList.coHosts).toEqual([ada.id]);
    teacher.close();
    teacher.open();
    await sim.advanceWithPromises(3_000);
    await expectRevocation(teacher);
  });

  test('of an appointment cannot undo a co-host’s lock and removal', async () => {
    const { sim, teacher, ada, eve, withhold, expectRevocation } = await openClass();
    await sim.waitFor(teacher.quorate.members.appoint(ada.id));
    await withhold(teacher, () => teacher.quorate.members.appoint(eve.id));
    expect(teacher.version?.coHostList.coHosts).toEqual([ada.id]);
    await expectRevocation(ada);
  });
});

describe('a co-host who presents only a policy with the highest numbers', () => {
  async function openClass() {
    const sim = createSimulatedRoom(4, 1, { isFast: true });
    for (const index of [1, 2]) await sim.waitFor(sim.host.quorate.members.appoint(sim.tab(index).id));
    sim.advance(1_000);
    const { policy } = forge(sim.tab(1), ({ admission }) => ({
      version: maxCounter,
      admission: { ...admission, epoch: maxCounter, listed: sim.tabs.map(({ id }) => id) },
    }));
    sim.server.presentPolicy(policy);
    sim.advance(1_000);
    return sim;
  }

  test('cannot keep the host’s lock from the server', async () => {
    const sim = await openClass();
    await sim.waitFor(sim.host.quorate.members.lock());
    expect(sim.server.policy?.admission.locked).toBe(true);
  });

  test('makes another co-host’s lock fail instead of seeming to succeed', async () => {
    const sim = await openClass();
    await expect(sim.waitFor(sim.tab(2).quorate.members.lock())).rejects.toMatchObject(conflict);
  });
});

describe('the founder removes a friend and continues after that friend has', () => {
  async function openStudyGroup(): Promise<SimulatedRoom> {
    const sim = createSimulatedRoom(4, 1, { isFast: true });
    await startStudyGroup(sim, raftActivity);
    return sim;
  }

  async function expectRecovery(sim: SimulatedRoom): Promise<void> {
    const { members, groups, endRoom } = sim.host.quorate;
    const [ada, eve] = [sim.tab(1), sim.tab(2)];
    await sim.advanceWithPromises(3_000);
    await sim.waitFor(members.remove(eve.id));
    await sim.waitFor(members.lock());
    await sim.advanceWithPromises(1_000);
    const { policy } = ada.version ?? expect.unreachable();
    expect(sim.server.policy).toEqual(policy);
    expect(policy.removed).toContain(eve.id);
    expect(policy.admission.locked).toBe(true);
    expect([...policy.admission.listed].sort()).toEqual([sim.host.id, ada.id, sim.tab(3).id].sort());
    await sim.waitFor(members.rename(ada.id, 'Ada'));
    await sim.waitFor(groups.merge());
    await startStudyGroup(sim, raftActivity);
    expect(ada.room.run?.voters).toContain(ada.id);
    await sim.waitFor(endRoom());
    await sim.advanceWithPromises(1_000);
    expect(ada.endReason).toBe('ended');
  }

  const pad =
    (chunkBytes: number): Edit =>
    (_, eve) => {
      const options = { padding: Array(4).fill('x'.repeat(chunkBytes)) };
      return { runs: [createRunEntry('raft-padding', [eve], { running: false, options })] };
    };

  test.each<[string, Edit]>([
    ['padded a run beyond what tabs accept', pad(200_000)],
    ['padded a run with almost as much as tabs accept', pad(98_000)],
    ['dissolved the group', () => ({ groupWork: null })],
    ['turned signaling off', () => ({ signalingEnabled: false })],
    [
      'filled the list of generations',
      (document) => changeAssignment(document, { generations: Array(48).fill({ number: 2, generation: 1 }) }),
    ],
    [
      'listed one run as both stopped and running',
      (_, eve) => ({
        runs: [false, true].map((running) => createRunEntry('raft-twice', [eve], { running })),
        speedOverride: { by: eve, original: 0.5 },
      }),
    ],
    [
      'raised every counter to its maximum',
      ({ admission, changes }) => ({
        version: maxCounter,
        witnessed: maxCounter,
        changedAtMs: maxCounter,
        admission: { ...admission, epoch: maxCounter, listed: changes.map(({ by }) => by), locked: true },
        changes: changes.map(({ by }) => ({ by, count: maxCounter })),
      }),
    ],
  ])('%s', async (_, edit) => {
    const sim = await openStudyGroup();
    publish(sim.tab(2), forge(sim.tab(2), edit).signed);
    await expectRecovery(sim);
  });

  test.each([0, 1])('named member %i as her successor, who is not removed in her place', async (index) => {
    const sim = await openStudyGroup();
    const eve = sim.tab(2);
    const edit: Edit = (_, node) => ({ groupWork: null, replaced: [{ node, by: sim.tab(index).id }] });
    publish(eve, forge(eve, edit).signed);
    await sim.advanceWithPromises(3_000);
    await expect(sim.waitFor(sim.host.quorate.members.remove(eve.id))).rejects.toMatchObject(conflict);
    expect(listDistrusted(sim.host.room.document)).toEqual([eve.id]);
    await expectRecovery(sim);
  });

  test('filled every list of keys', async () => {
    const sim = await openStudyGroup();
    const { signed, policy } = forge(sim.tab(2), ({ admission }, holder) => ({
      admission: {
        ...admission,
        listed: inventIds(256),
        formerCoHosts: inventIds(32),
        replaced: inventIds(32),
      },
      removed: inventIds(256, 'r'),
      names: inventIds(128).map((node) => ({ node, name: 'Mallory' })),
      spares: inventIds(512, 's').map((node) => ({ node, holder, slot: 0 })),
      changes: Array(16).fill({ by: holder, count: 1 }),
    }));
    expect(JSON.stringify(policy).length).toBeLessThan(0.75 * signalingLimits.maxPacketBytes);
    publish(sim.tab(2), signed);
    await expectRecovery(sim);
  });

  test('nested a run’s options so deeply that they can be decoded but not encoded', async () => {
    const sim = await openStudyGroup();
    const eve = sim.tab(2);
    const marker = encodeValue('marker');
    const { signed, policy } = forge(eve, () => ({
      runs: [createRunEntry('raft-deep', [eve.id], { running: false, options: ['marker'] })],
    }));
    const at = bytesToHex(signed.body).indexOf(bytesToHex(utf8ToBytes('marker'))) / 2 - 1;
    // Five containers enclose the marker. Each byte 0x91 starts another array of one item.
    const nested = concatBytes(new Uint8Array(59).fill(0x91), marker);
    const body = concatBytes(signed.body.slice(0, at), nested, signed.body.slice(at + marker.length));
    const signature = createFakeSignature(
      signed.key,
      encodePolicy({ ...policy, digest: bytesToHex(sha256(body)) }),
    );
    publish(eve, { ...signed, body, signature });
    await expectRecovery(sim);
  });
});

test('a co-host’s lock that is repeated after a dismissal does not list the dismissed one’s keys again', async () => {
  const sim = createSimulatedRoom(3, 1, { isFast: true });
  const [ada, eve] = [sim.tab(1), sim.tab(2)];
  for (const { id } of [ada, eve]) await sim.waitFor(sim.host.quorate.members.appoint(id));
  sim.advance(1_000);
  publish(eve, forge(eve, ({ admission }) => ({ admission: { ...admission, listed: inventIds(1) } })).signed);
  sim.advance(1_000);
  await sim.waitFor(Promise.all([sim.host.quorate.members.dismiss(eve.id), ada.quorate.members.lock()]));
  sim.advance(1_000);
  expect(sim.server.policy?.admission.locked).toBe(true);
  expect(sim.server.policy?.admission.listed).toHaveLength(3);
});

test('a teacher’s co-host cannot make the host appoint its tablemates', async () => {
  const sim = createSimulatedRoom(3, 1, { isFast: true });
  const eve = sim.tab(1);
  await sim.waitFor(sim.host.quorate.members.appoint(eve.id));
  sim.advance(1_000);
  const groups = [{ number: 1, members: sim.tabs.map(({ id }) => id) }];
  const groupWork = { size: 4, seating: 'dealt', includesHost: true, groups, assignment: null } as const;
  publish(eve, forge(eve, () => ({ groupWork })).signed);
  await sim.advanceWithPromises(3_000);
  await sim.waitFor(sim.host.quorate.members.dismiss(eve.id));
  await sim.advanceWithPromises(3_000);
  expect(sim.host.version?.coHostList.coHosts).toEqual([]);
});

describe('a dismissal while groups work', () => {
  /** Starts a pair, which needs spare nodes, and a group of three. */
  async function startClass() {
    const sim = createSimulatedRoom(8, 1, { isFast: true, hasSpares: true });
    const [eve, second, ada, kim] = [sim.tab(1), sim.tab(2), sim.tab(3), sim.tab(5)];
    await sim.waitFor(sim.host.quorate.members.appoint(eve.id));
    second.close();
    second.clearStorage();
    await startGroups(sim, [sim.tabs.slice(3, 5), sim.tabs.slice(5)]);
    await sim.advanceWithPromises(5_000);
    const dismiss = async (): Promise<void> => {
      await sim.advanceWithPromises(1_000);
      await sim.waitFor(sim.host.quorate.members.dismiss(eve.id));
      await sim.advanceWithPromises(5_000);
    };
    const remove = async (): Promise<void> => {
      await dismiss();
      await sim.waitFor(sim.host.quorate.members.remove(eve.id));
      await sim.advanceWithPromises(5_000);
    };
    return { sim, eve, second, ada, kim, dismiss, remove };
  }

  test('keeps the groups’ runs and the spares that the host has recorded, even after a reload', async () => {
    const { sim, ada, kim, dismiss } = await startClass();
    const describeRuns = () =>
      [ada, kim].map(({ room }) => [room.run?.id, room.run?.servers, room.document?.spares]);
    const before = describeRuns();
    sim.host.close();
    sim.host.open();
    await sim.advanceWithPromises(3_000);
    await dismiss();
    expect(describeRuns()).toEqual(before);
    for (const { quorate } of [ada, kim]) await sim.waitFor(quorate.broadcast('pizza'));
  });

  test('reveals a key that the co-host has hidden as a student’s spare', async () => {
    const { sim, eve, second, kim, dismiss } = await startClass();
    const spare = { node: second.id, holder: kim.id, slot: 2 };
    await sim.waitFor(changeRoomDocument(eve.room, { kind: 'addSpare', spare }));
    sim.advance(1_000);
    second.open();
    sim.advanceUntil(() => second.isOpen && second.room.canControl);
    await dismiss();
    expect(sim.host.quorate.members.list().map(({ id }) => id)).toContain(second.id);
    expect(kim.room.document?.spares).not.toContainEqual(spare);
  });

  test('and a removal discard what the co-host has signed into a group’s document', async () => {
    const { sim, eve, kim, remove } = await startClass();
    eve.quorate.groups.show(2);
    await sim.advanceWithPromises(3_000);
    await sim.waitFor(eve.quorate.speed.set(0.001));
    await remove();
    expect(kim.room.run?.speed).toBe(1);
  });

  test('and a removal end an activity whose generations the co-host has exhausted', async () => {
    const { sim, eve, remove } = await startClass();
    const generations = [{ number: 2, generation: maxCounter }];
    publish(eve, forge(eve, (document) => changeAssignment(document, { generations })).signed);
    await remove();
    expect(sim.host.room.document?.groupWork?.assignment).toBeNull();
  });
});

describe('the host dismisses a co-host who', () => {
  async function openClass(tabs = 4) {
    const sim = createSimulatedRoom(tabs, 1, { isFast: true });
    const [eve, ada, jun] = [sim.tab(1), sim.tab(2), sim.tab(3)];
    for (const { id } of [eve, ada]) await sim.waitFor(sim.host.quorate.members.appoint(id));
    sim.advance(1_000);
    const revoke = async (): Promise<void> => {
      await sim.waitFor(sim.host.quorate.members.dismiss(eve.id));
      await sim.waitFor(sim.host.quorate.members.remove(eve.id));
      await sim.advanceWithPromises(1_000);
    };
    return { sim, eve, ada, jun, revoke };
  }

  test.each([false, true])('has recorded a student as her spare (locked: %s)', async (isLocked) => {
    const { sim, eve, jun, revoke } = await openClass();
    const { members, groups } = sim.host.quorate;
    if (isLocked) await sim.waitFor(members.lock());
    sim.advance(1_000);
    publish(eve, forge(eve, (_, holder) => ({ spares: [{ node: jun.id, holder, slot: 0 }] })).signed);
    sim.advance(1_000);
    await revoke();
    expect(members.list().map(({ id }) => id)).toContain(jun.id);
    await sim.waitFor(groups.split(3));
    expect(groups.list()[0]?.members).toEqual([jun.id]);
  });

  test('has recorded a student as her spare and removed him, who can be readmitted', async () => {
    const { sim, eve, jun, revoke } = await openClass();
    const edit: Edit = (_, holder) => ({ spares: [{ node: jun.id, holder, slot: 0 }], removed: [jun.id] });
    publish(eve, forge(eve, edit).signed);
    sim.advance(1_000);
    await revoke();
    expect(sim.host.quorate.room().removed.map(({ id }) => id)).toContain(jun.id);
  });

  test('has recorded a key as replaced without revoking it', async () => {
    const { sim, eve, ada, jun, revoke } = await openClass();
    publish(eve, forge(eve, () => ({ replaced: [{ node: jun.id, by: ada.id }] })).signed);
    sim.advance(1_000);
    await revoke();
    expect(sim.host.room.document?.replaced).toEqual([]);
  });

  test('has recorded her own key as replaced, and its successor is not removed in her place', async () => {
    const { sim, eve, jun, revoke } = await openClass();
    await sim.waitFor(sim.host.quorate.groups.split(3));
    sim.advance(1_000);
    publish(eve, forge(eve, (_, node) => ({ replaced: [{ node, by: jun.id }] })).signed);
    sim.advance(2_000);
    await expect(revoke()).rejects.toMatchObject(conflict);
    expect(listDistrusted(sim.host.room.document)).toEqual([eve.id]);
  });

  test('has filled the claims with invented keys', async () => {
    const { sim, eve, revoke } = await openClass();
    await sim.waitFor(sim.host.quorate.groups.split(3));
    sim.advance(1_000);
    const claims = inventIds(256).map((node) => ({ node, seat: null, group: 1 }));
    publish(
      eve,
      forge(eve, ({ groupWork }) => ({ groupWork: groupWork && { ...groupWork, claims } })).signed,
    );
    sim.advance(1_000);
    await revoke();
    expect(sim.host.room.document?.groupWork?.claims).toEqual([]);
  });

  test('publishes versions faster than the host can sign one', async () => {
    const { sim, eve } = await openClass(10);
    let version = eve.version?.document.version ?? expect.unreachable();
    const flood = (): void => {
      // The host verifies one version at a time for each of her tabs.
      for (const { mesh } of [eve, ...sim.tabs.slice(4)]) {
        version += 1;
        const document = forge(eve, () => ({ version })).signed;
        mesh.send(sim.host.id, 'control', encodeControlMessage({ type: 'sync', document, tabs: [] }));
      }
      if (sim.host.version?.coHostList.coHosts.includes(eve.id)) sim.clock.after(2, flood);
    };
    flood();
    sim.advance(20);
    await sim.waitFor(sim.host.quorate.members.dismiss(eve.id), 1_000);
    expect(sim.server.policy?.coHostList.coHosts).not.toContain(eve.id);
  });

  test.each([maxCounter, maxCounter - 1, maxCounter / 2])(
    'has raised the counts of changes to %i, and a removal still survives a conflict',
    async (count) => {
      const { sim, eve, ada, jun, revoke } = await openClass();
      const changes = [sim.host, ada].map(({ id }) => ({ by: id, count }));
      publish(eve, forge(eve, () => ({ changes })).signed);
      sim.advance(1_000);
      await revoke();
      await sim.waitFor(ada.quorate.members.unlock());
      sim.advance(1_000);
      await sim.waitFor(Promise.all([sim.host.quorate.members.lock(), ada.quorate.members.remove(jun.id)]));
      sim.advance(1_000);
      expect(sim.server.policy).toMatchObject({ admission: { locked: true }, removed: [eve.id, jun.id] });
    },
  );

  test('has reset an absent co-host’s count of changes, and an old readmission is not repeated', async () => {
    const { sim, eve, ada, jun, revoke } = await openClass();
    await sim.waitFor(sim.host.quorate.members.remove(jun.id));
    sim.advance(1_000);
    await sim.waitFor(ada.quorate.members.readmit(jun.id));
    sim.advance(1_000);
    ada.close();
    const reset: Edit = ({ changes }) => ({ changes: changes.filter(({ by }) => by !== ada.id) });
    publish(eve, forge(eve, reset).signed);
    sim.advance(1_000);
    await revoke();
    await sim.waitFor(sim.host.quorate.members.remove(jun.id));
    ada.open();
    await sim.advanceWithPromises(3_000);
    expect(sim.server.policy?.removed).toEqual([eve.id, jun.id]);
  });
});
