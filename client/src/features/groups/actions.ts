import type { TabGroupAssignment } from '../../api/plan-groups.js';
import type { GroupInfo } from '../../api/types.js';
import { canControl } from '../../cluster/cluster.js';
import { getMinVoterCount } from '../../model/membership/voters.js';
import { getProtocolName } from '../../protocols/registry.js';
import { type Action, controlRoom, controlRun } from '../../screens/actions/action.js';
import { topBarText } from '../../screens/frame/text.js';
import { getLobbyProtocol } from '../../screens/lobby/protocol-choice.js';
import { startRunAndShowCluster } from '../../screens/lobby/StartPanel.js';
import { showGroup } from '../../stores/group-navigation.js';
import { getGroups } from '../../stores/room.js';
import { groupText } from '../../stores/text.js';
import { findGroupPlanProblem } from './group-choice.js';
import { groupPlanText, groupsText } from './text.js';

export function startGroups(plan: TabGroupAssignment): Action {
  return {
    label: (stores) =>
      groupPlanText.value.start(getProtocolName(getLobbyProtocol(stores)), plan.groups.length),
    disabledReason: (stores) => {
      const text = groupPlanText.value;
      const protocol = getLobbyProtocol(stores);
      const problem = findGroupPlanProblem(plan, protocol);
      if (problem === null) return null;
      const group = groupText.value.name(problem.group);
      return { none: text.none, few: text.few(group, getMinVoterCount(protocol)), many: text.many(group) }[
        problem.why
      ];
    },
    perform: controlRoom(({ groups }, stores) =>
      startRunAndShowCluster(stores, (choice) => groups.split(plan.groups, choice)),
    ),
  };
}

export const stopAllGroups: Action = {
  label: () => groupPlanText.value.stopAll,
  perform: controlRoom(({ groups }) => groups.stop()),
};

export function stopGroup({ run, number }: GroupInfo): Action {
  return {
    label: () => groupsText.value.stop,
    accessibleName: () => `${groupsText.value.stop}: ${groupText.value.name(number)}`,
    kind: () => 'quiet',
    isAvailable: ({ cluster }) => canControl(cluster),
    perform: controlRoom(({ groups }) => groups.stop(run)),
  };
}

/** Returns an action that pauses the given groups, or resumes them if all are already paused. */
export function toggleGroupsPause(groups: readonly GroupInfo[]): Action {
  const isPaused = groups.every(({ paused }) => paused);
  const runs = groups.filter(({ paused }) => paused === isPaused).map(({ run }) => run);
  return {
    label: () => groupsText.value[isPaused ? 'resumeAll' : 'pauseAll'],
    isPressed: () => isPaused,
    isAvailable: ({ cluster }) => canControl(cluster),
    perform: controlRun((control) =>
      Promise.all(runs.map((run) => (isPaused ? control.resume(run) : control.pause(run)))),
    ),
  };
}

export function toggleGroupPause(group: GroupInfo): Action {
  const label = (): string => topBarText.value[group.paused ? 'resume' : 'pause'];
  const accessibleName = (): string => `${label()}: ${groupText.value.name(group.number)}`;
  return { ...toggleGroupsPause([group]), label, title: label, accessibleName };
}

/** Shows the next group's cluster, or the overview after the last group. */
export const showNextGroup: Action = {
  label: () => groupsText.value.nextShortcut,
  shortcut: { keys: ['g'], when: ({ room }) => getGroups(room).length > 0 },
  isAvailable: ({ room }) => room !== null,
  perform: (stores) => {
    const running = getGroups(stores.room);
    const at = stores.navigation.isOverview.value ? -1 : running.findIndex((group) => group.shown);
    showGroup(stores, running[at + 1]?.run ?? null);
  },
};
