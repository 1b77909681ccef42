import { getFreeClusterOptions } from '@quorate/protocols/manifest';
import { describe, expect, test } from 'vitest';
import { PhoneRoom } from '../../../../testing/lab-fuzzer/phone-room.js';
import { returnWithoutStorage } from '../../../../testing/simulated-room/groups.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';
import { openTable } from '../../../../testing/table-fuzzer/open-table.js';
import { changeRoomDocument } from '../../api/async-commands.js';
import { listDistrusted, listSpares } from '../../state/index.js';

/* Everyone is correct in these tests. `hostile-signers.integration.test.ts` has the attacks. */

/** Commits a write. Returns a function that expects the same run to have it still, and only `distrusted` to be distrusted. */
async function writeLog(room: PhoneRoom, { quorate }: VirtualTab) {
  await room.waitFor(quorate.submit({ op: 'put', path: '/lunch', value: 'pizza' }));
  const { run } = quorate.status();
  return async (reader: VirtualTab, distrusted: readonly string[] = []): Promise<void> => {
    await room.advanceWithPromises(40_000);
    expect(listDistrusted(room.host.room.document)).toEqual(distrusted);
    expect(reader.quorate.status().run).toBe(run);
    const read = reader.quorate.submit({ op: 'get', path: '/lunch' });
    expect(await room.waitFor(read)).toMatchObject({ value: 'pizza' });
  };
}

async function handOverAndLeave(room: PhoneRoom, tab: VirtualTab): Promise<void> {
  await room.waitFor(tab.quorate.groups.handOver(), 90_000);
  tab.room.leave(() => room.clock.after(200, () => tab.close()));
  await room.advanceWithPromises(1_000);
}

describe('a friend who returns with a new key', () => {
  test('keeps the table’s log after having been renamed', async () => {
    const { room, ada, bo } = await openTable(4);
    const expectLog = await writeLog(room, ada);
    await room.waitFor(ada.quorate.members.rename(bo.id, 'Bob'));
    Object.assign(bo, { name: 'Bob' });
    await returnWithoutStorage(room, bo);
    await expectLog(ada);
  });

  test.each(['stays', 'leaves'])('in the founder’s absence and %s keeps the table’s log', async (what) => {
    const { room, ada, bo, ed } = await openTable(5);
    const expectLog = await writeLog(room, ada);
    ada.close();
    await room.advanceWithPromises(10_000);
    await returnWithoutStorage(room, ed, bo);
    await room.advanceWithPromises(30_000);
    if (what === 'leaves') await handOverAndLeave(room, ed);
    ada.open();
    await expectLog(bo);
  });

  test('keeps the log of a pair whose spares the founder has not recorded', async () => {
    const { room, ada, bo, cy, expectVoters } = await openTable(3);
    const expectLog = await writeLog(room, ada);
    await handOverAndLeave(room, ada);
    expectVoters('Bo', 'Cy', 'spare', 'spare');
    const [holder, other] = bo.spares.size > 0 ? [bo, cy] : [cy, bo];
    await returnWithoutStorage(room, other, holder);
    await room.advanceWithPromises(30_000);
    ada.open();
    await expectLog(holder);
  });

  test('stays trusted when another friend is removed', async () => {
    const { room, ada, bo, di } = await openTable(4);
    await returnWithoutStorage(room, bo);
    await room.waitFor(ada.quorate.members.remove(di.id));
    expect(listDistrusted(ada.room.document)).toEqual([di.id]);
  });
});

describe('dismissing an assistant keeps the log of a table', () => {
  async function startClass(students: number, starter: 'teacher' | 'assistant' = 'teacher') {
    const room = new PhoneRoom(students, 1, 30, { hasCoHost: true });
    const [teacher, assistant, ada, bo] = [room.host, room.tab(1), room.tab(2), room.tab(3)];
    const { members, groups, speed } = teacher.quorate;
    await room.waitFor(members.appoint(assistant.id));
    await room.waitFor(speed.set(1 / 10));
    await room.waitFor(groups.split(9));
    if (starter === 'assistant') teacher.close();
    await room.advanceWithPromises(5_000);
    const activity = { kind: 'protocol', protocol: 'raft', options: getFreeClusterOptions('raft') } as const;
    await room.waitFor({ teacher, assistant }[starter].quorate.groups.start(activity));
    room.advanceUntil(() => ada.room.run !== null, 60_000);
    const expectLog = await writeLog(room, ada);
    teacher.open();
    await room.advanceWithPromises(20_000);
    const [holder, other] = ada.spares.size > 0 ? [ada, bo] : [bo, ada];
    const dismiss = () => room.waitFor(teacher.quorate.members.dismiss(assistant.id));
    return { room, teacher, assistant, holder, other, dismiss, expectLog };
  }

  test('whose spares the assistant has recorded', async () => {
    const { other, dismiss, expectLog } = await startClass(2, 'assistant');
    await dismiss();
    await expectLog(other);
  });

  test('whose holder reloads before it has registered its spares again', async () => {
    const { room, holder, other, dismiss, expectLog } = await startClass(2, 'assistant');
    holder.close();
    await dismiss();
    await room.advanceWithPromises(15_000);
    holder.open();
    room.advanceUntil(() => listSpares(holder.room.document, [holder.id]).length === 0);
    holder.close();
    holder.open();
    await expectLog(other);
  });

  test('that the assistant has helped', async () => {
    const { room, assistant, other, dismiss, expectLog } = await startClass(3);
    assistant.quorate.groups.show(1);
    await room.advanceWithPromises(3_000);
    await room.waitFor(assistant.quorate.speed.set(1 / 5));
    await dismiss();
    await expectLog(other);
  });

  test('at which a student has returned with a new key', async () => {
    const { room, teacher, holder, other, dismiss, expectLog } = await startClass(2);
    await returnWithoutStorage(room, other);
    await dismiss();
    await expectLog(holder);
    expect(teacher.quorate.room().removed).toEqual([]);
  });

  test('that a student has left, even if the assistant is also removed', async () => {
    const { room, teacher, assistant, holder, other, dismiss, expectLog } = await startClass(4);
    const seats = [{ node: other.id, group: null }];
    await room.waitFor(changeRoomDocument(teacher.room, { kind: 'seat', seats }));
    await room.advanceWithPromises(20_000);
    await dismiss();
    await room.waitFor(teacher.quorate.members.remove(assistant.id));
    await expectLog(holder, [assistant.id]);
  });

  test('whose first holder has lost their key, and lists no spare as removed', async () => {
    const { room, teacher, holder, other, dismiss } = await startClass(2, 'assistant');
    await returnWithoutStorage(room, holder);
    await room.advanceWithPromises(30_000);
    const expectLog = await writeLog(room, other);
    await dismiss();
    await expectLog(other);
    expect(teacher.quorate.room().removed).toEqual([]);
  });
});
