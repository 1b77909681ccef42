import type { LabStore } from '../../activities/lab/driver.js';
import { initialProgress } from '../../activities/lab/progress.js';
import { without } from '../../activities/stage/nodes.js';
import { isTabResponding } from '../../api/availability.js';
import { QuorateError } from '../../api/error.js';
import type { RoomInfo } from '../../api/types.js';
import type { RoomSignals } from '../../room/index.js';

/** Identifies the displayed group and its assignment. */
export function identifyGroupWork({ group, groupWork }: RoomInfo): string {
  return `${groupWork?.assignment?.serial}/${group?.number}`;
}

/** Returns a store that keeps a lab in the document of the group that this tab displays now. */
export function createGroupStore({ api, info }: RoomSignals): LabStore {
  const work = identifyGroupWork(api.room());
  return {
    read: () => {
      // The room's signals are throttled, and a coordinator must see its own latest change.
      const room = api.room();
      const group = identifyGroupWork(room) === work ? room.group : null;
      const assignment = room.groupWork?.assignment;
      const coordinator = group && findCoordinator(room);
      return {
        progress: group?.lab ?? initialProgress,
        members: group?.members ?? [],
        answers: group?.answers ?? [],
        coordinator,
        // A hidden page does not coordinate, because its view of the cluster is not updated.
        isCoordinator: room.tabs.some(({ id, self, hidden }) => self && !hidden && id === coordinator),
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

/** Returns the group's coordinator or, if the group plays without that member, the next one. */
function findCoordinator({ group, tabs }: RoomInfo): string | null {
  if (!group?.coordinator) return null;
  const able = group.members.filter((node) =>
    tabs.some((tab) => tab.id === node && !tab.hidden && isTabResponding(tab)),
  );
  return without([group.coordinator, ...able], ...(group.lab?.excluded ?? []))[0] ?? group.coordinator;
}
