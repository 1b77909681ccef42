import { getRunId, requireControl } from '../../cluster/cluster.js';
import { findVotersWithClosedTabs } from '../../model/membership/tabs.js';
import { getRoomInfo, isSpectator } from '../../stores/room.js';
import { narrationText } from '../cluster/headline/text.js';
import { safetyText } from '../cluster/safety/text.js';
import { commandFieldId } from '../commands/TextLineInput.js';
import { topBarText } from '../frame/text.js';
import type { Action } from './action.js';
import { shortcutText } from './text.js';

/* The actions of the screens that show a run. */

const focusCommandInput: Action = {
  label: () => shortcutText.value.focusCommand,
  shortcut: { keys: ['c'] },
  isAvailable: ({ cluster }) => cluster.control !== null,
  perform: ({ navigation }) => {
    // An open panel would cover the command input.
    if (navigation.view.value === 'cluster') navigation.showPanel(null);
    const field = document.getElementById(commandFieldId);
    const folded = field?.closest('details') ?? null;
    if (folded !== null) folded.open = true;
    field?.focus();
  },
};

const selectAdjacentNode: Action = {
  label: () => shortcutText.value.adjacentNode,
  shortcut: { keys: ['ArrowLeft', 'ArrowRight'], when: ({ roster }) => roster.nodes.value.length > 0 },
  perform: ({ room, roster, navigation, selection }, key) => {
    const nodes = roster.nodes.value;
    const next = nodes.indexOf(selection.node.value ?? '') + (key === 'ArrowLeft' ? -1 : 1);
    selection.chosenNode.value = nodes[(next + nodes.length) % nodes.length] ?? null;
    if (navigation.view.value === 'cluster' && !isSpectator(room)) navigation.showPanel('node');
  },
};

export const stepBack: Action = {
  label: () => `◀ ${narrationText.value.before}`,
  shortcut: { keys: ['b'], help: () => shortcutText.value.stepBack },
  disabledReason: ({ timeline }) =>
    timeline.previousEventIndex() === null ? narrationText.value.nothingBefore : null,
  perform: ({ timeline }) => timeline.stepBack(),
};

export const goToNow = {
  label: ({ viewStore }) => (viewStore.isFinished ? narrationText.value.toEnd : safetyText.value.toNow),
  shortcut: { keys: ['n'], help: () => shortcutText.value.goToNow },
  disabledReason: ({ cluster, room, roster, viewStore, timeline }) => {
    const isLive = viewStore.past.shown.value === null && timeline.jumpedTo.value === null;
    // The projector may still show a replay that this tab requested, for example before it switched groups.
    const replay = getRoomInfo(room)?.projectorReplay ?? null;
    const hasOwnReplay = replay !== null && replay.run === getRunId(cluster) && replay.by === roster.self?.id;
    return isLive && !hasOwnReplay ? narrationText.value.isNow : null;
  },
  perform: ({ timeline }) => timeline.goToNow(),
} satisfies Action;

export const runActions: readonly Action[] = [focusCommandInput, selectAdjacentNode, stepBack, goToNow];

// This action stays enabled without faults. Otherwise its button would reveal secret Byzantine nodes.
export const clearFaults: Action = {
  label: () => topBarText.value.clearFaults,
  title: ({ cluster, roster }) => {
    const text = topBarText.value;
    const closed = findVotersWithClosedTabs(cluster.status.value, roster.tabs).map((tab) => tab.name);
    return text.clearFaultsTitle + (closed.length === 0 ? '' : `. ${text.offlineHint(closed.join(', '))}`);
  },
  disabledReason: ({ commands }) => commands.hostOnlyReason(),
  perform: ({ cluster, commands }) => {
    commands.setScenario(null);
    commands.act(() => requireControl(cluster).clearFaults(getRunId(cluster)));
  },
};
