import { initialProgress } from '../../activities/lab/progress.js';
import type { LabStore } from '../../activities/lab/store.js';
import { isTabResponding } from '../../api/availability.js';
import { QuorateError } from '../../api/error.js';
import type { RoomInfo } from '../../api/types.js';
import { chooseActingTabs, type RoomSignals } from '../../room/index.js';

/** Identifies the displayed group and its assignment. */
export function identifyGroupWork({ group, groupWork }: RoomInfo): string {
  return `${groupWork?.assignment?.serial}/${group?.number}`;
}

/** Returns a store that keeps a lab in the document of the group that this tab displays now. */
export function createGroupStore({ api, info }: RoomSignals): LabStore {
  const work = identifyGroupWork(api.room());
  const { excluded: absent } = api.room();
  const start = absent.length === 0 ? initialProgress : { ...initialProgress, absent };
  return {
    read: () => {
      // The room's signals are throttled, and a driver must see its own latest change.
      const room = api.room();
      const group = identifyGroupWork(room) === work ? room.group : null;
      const assignment = room.groupWork?.assignment;
      return {
        progress: group?.lab ?? start,
        members: group?.members ?? [],
        answers: group?.answers ?? [],
        rank: group && findRank(room),
        isPausedByTeacher: assignment?.paused === true,
        move: assignment?.move ?? null,
      };
    },
    subscribe: (listener) => info.subscribe(listener),
    record: async (progress) => {
      try {
        if (identifyGroupWork(api.room()) === work) await api.groups.setLab(progress);
      } catch (error) {
        if (!(error instanceof QuorateError && error.code === 'conflict')) throw error;
      }
    },
    provideSpares: (count, holder) => api.provideSpares(count, holder),
    answer: ({ question, choice }) => api.groups.answer(question, choice),
  };
}

/** Ranks the players in their order, so that another page sets up each attempt. A hidden page receives no trace. */
function findRank({ group, tabs }: RoomInfo): number | null {
  // A page has no acting member until it has the group's latest document.
  if (!group?.actingMember) return null;
  const rank = chooseActingTabs([...(group.lab?.players ?? []), ...group.members], {
    isAble: (node) => tabs.some((tab) => tab.id === node && !tab.hidden && isTabResponding(tab)),
  }).indexOf(tabs.find(({ self }) => self)?.id ?? '');
  return rank < 0 ? null : rank;
}
