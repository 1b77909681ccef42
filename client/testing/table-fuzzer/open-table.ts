import { getFreeClusterOptions } from '@quorate/protocols/manifest';
import { expect } from 'vitest';
import { PhoneRoom } from '../lab-fuzzer/phone-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

/** Opens a group's free cluster in slow motion. Of its five people, the first `size` are there. */
export async function openTable(size: number, protocol = 'raft', isStudyGroup = true) {
  const room = new PhoneRoom(5, 1, 30, { isStudyGroup, latecomerCount: 5 - size });
  const { groups, speed } = room.host.quorate;
  await room.waitFor(speed.set(1 / 10));
  await room.waitFor(groups.split(9, { includesHost: isStudyGroup }));
  await room.waitFor(groups.start({ kind: 'protocol', protocol, options: getFreeClusterOptions(protocol) }));
  const listNodes = () => room.tabs.flatMap((tab) => [tab, ...tab.spares.values()]);
  const listPages = () => room.openTabs.filter((tab) => tab !== room.teacher);
  const nameOf = (node: string) => room.tabs.find(({ id }) => id === node)?.name ?? 'spare';
  const getStudent = (index: number) => room.tab(room.teachers.length + index);
  const table = {
    room,
    ada: getStudent(0),
    bo: getStudent(1),
    cy: getStudent(2),
    di: getStudent(3),
    ed: getStudent(4),
    put: (tab: VirtualTab, value: string) =>
      room.waitFor(tab.quorate.submit({ op: 'put', path: '/lunch', value })),
    get: (tab: VirtualTab) => room.waitFor(tab.quorate.submit({ op: 'get', path: '/lunch' })),
    /** Waits until every awake page has these voters, and no other node is running. */
    expectVoters(...names: string[]): void {
      const describePage = ({ quorate }: VirtualTab): string => {
        const { voters, incoming, learners } = quorate.status();
        const surplus = listNodes().filter(
          ({ id, isOpen }) => isOpen && !voters.includes(id) && id !== room.teacher?.id,
        );
        const others = [...incoming, ...learners, ...surplus.map(({ id }) => id)];
        return [...voters.map(nameOf).sort(), ...others.map((node) => `not yet ${nameOf(node)}`)].join();
      };
      const read = () => [
        ...new Set(
          listPages()
            .filter((tab) => !tab.isFrozen)
            .map(describePage),
        ),
      ];
      for (let ms = 0; ms < 60_000 && read().join(' ') !== names.join(); ms += 100) room.advance(100);
      expect(read()).toEqual([names.join()]);
    },
    /** Leaves at once, without handing over. */
    leave(tab: VirtualTab): void {
      tab.room.leave();
      room.advance(200);
      tab.kill();
    },
  };
  room.advanceUntil(() => listPages().every((tab) => tab.room.run !== null));
  return table;
}
