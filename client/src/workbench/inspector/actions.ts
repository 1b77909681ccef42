import { getOwn } from '@quorate/protocols/core';
import { type MessageStepKind, messageStepDelayMs } from '@quorate/runtime';
import { anyNodeWildcard } from '@quorate/runtime/faults';
import { formatCommandText } from '@quorate/runtime/store';
import { findConnectedComponents, isLinkCut } from '../../api/majorities.js';
import type { ActiveFault, Command, Fault, ManualStepRequest } from '../../api/types.js';
import {
  assumesOrderedLinks,
  canControl,
  getProtocolKind,
  getRunId,
  isRunActive,
  requireControl,
} from '../../cluster/cluster.js';
import {
  type ClockFaultPreset,
  createBidirectionalFaults,
  createClockFault,
  exemptLink,
  findActiveFaultsBetween,
  listLinkFaults,
  presetDelayMs,
  presetDropRate,
} from '../../cluster/state/faults/node-faults.js';
import { createPartitionFaults } from '../../cluster/state/faults/partition-faults.js';
import { isNodeShownAsRunning, type Member } from '../../cluster/state/membership/member.js';
import { isNextMessageOnLink } from '../../cluster/state/view-state/flights.js';
import type { TrackedMessage } from '../../cluster/state/view-state/state.js';
import type { LinkEnds } from '../../figure/shapes.js';
import { redact } from '../../ui/redaction/redact.js';
import { commonText } from '../../ui/text/common.text.js';
import { type Action, controlRun } from '../actions/action.js';
import { actionText } from '../actions/action.text.js';
import { getRunProtocolText } from '../run-protocol.js';
import { actionErrorsText } from '../stores/action-errors.text.js';
import type { Stores } from '../stores/index.js';
import { getRoomInfo } from '../stores/room.js';
import { stepText } from '../text.js';
import { faultsText, messageText } from './text.js';

/* The actions on one node, link, message or timer. */

/** Crashes a running node, or restarts one that is down. Students may do this to their own node. */
export function crashOrRestart(member: Member): Action {
  const isRestart = !isNodeShownAsRunning(member.look);
  const verb = isRestart ? 'restart' : 'crash';
  return {
    label: () => (member.isSelf ? faultsText.value[verb] : actionText.value[verb](member.name)),
    kind: () => (isRestart ? 'main' : 'plain'),
    isAvailable: (stores) => canCrash(stores, member),
    disabledReason: () => (isRestart ? cannotRestartReason(member) : null),
    perform: controlRun((control) => (isRestart ? control.restart(member.id) : control.crash(member.id))),
  };
}

/** Restarts a crashed node without its data of the run. It needs the same permission as a restart. */
export function restartWithEmptyDisk(member: Member): Action {
  return {
    label: () => faultsText.value.restartWithEmptyDisk,
    isAvailable: (stores) =>
      !isNodeShownAsRunning(member.look) && canCrash(stores, member) && cannotRestartReason(member) === null,
    perform: controlRun((control) => control.restart(member.id, { emptyDisk: true })),
  };
}

/** Returns whether this tab may crash the node and cut its links. */
function canCrash({ cluster, room }: Stores, { isSelf }: Member): boolean {
  if (cluster.control === null) return false;
  return canControl(cluster) || (isSelf && getRoomInfo(room)?.studentPermissions !== 'nothing');
}

/** Returns the reason to show on a disabled button if the node has crashed or left, and null otherwise. */
export function nodeDownDisabledReason({ look }: Member): string | null {
  if (look === 'crashed') return faultsText.value.isCrashed;
  return look === 'left' ? faultsText.value.hasLeft : null;
}

/** Returns why the node cannot be restarted, or null if it can. A closed tab must be reopened by its user. */
function cannotRestartReason({ look, tab }: Member): string | null {
  if (tab?.hasOwnTab) return null;
  if (look === 'left') return faultsText.value.hasLeft;
  return tab !== undefined && tab.presence !== 'here' ? faultsText.value.tabClosed : null;
}

/** Cuts all of a node's links, or restores those of its side if that is no majority. Students may do this to their own node. */
export function cutOrRestoreLinks(member: Member): Action {
  const { id, isSelf } = member;
  const findCuts = ({ cluster, roster }: Stores): readonly ActiveFault[] => {
    const faults = cluster.faults.value;
    const nodes = roster.nodes.value;
    const sides = findConnectedComponents(nodes, (from, to) => !isLinkCut(faults, from, to));
    const side = sides.find((each) => each.includes(id)) ?? nodes;
    // A partition also assigns each client to a side.
    const isBorder = (from: string, to: string): boolean =>
      side.includes(from) ||
      side.includes(to) ||
      (sides.length === 2 && roster.clients.includes(from) && nodes.includes(to));
    return canControl(cluster) && 2 * side.length <= nodes.length
      ? faults.filter(({ fault }) => fault.kind === 'cut' && isBorder(fault.from, fault.to))
      : findActiveFaultsBetween(faults, 'cut', id, anyNodeWildcard);
  };
  const isCut = (stores: Stores): boolean => findCuts(stores).length > 0;
  return {
    label: (stores) => actionText.value[isCut(stores) ? 'restore' : isSelf ? 'cutOwn' : 'cut'],
    kind: (stores) => (isCut(stores) ? 'main' : 'plain'),
    isAvailable: (stores) => canCrash(stores, member),
    perform: toggleFaults(findCuts, () => createBidirectionalFaults('cut', id, anyNodeWildcard)).perform,
  };
}

/** Separates some nodes from all others. The partition replaces all earlier cuts. */
export function partitionNodes(side: readonly string[]): Action {
  const listRest = ({ roster }: Stores) => roster.nodes.value.filter((id) => !side.includes(id));
  return {
    label: (stores) => actionText.value.partition(side.length, listRest(stores).length),
    kind: () => 'main',
    disabledReason: (stores) =>
      side.length === 0 || listRest(stores).length === 0 ? actionText.value.needsBothSides : null,
    perform: controlRun(({ faults }, run, stores) => {
      const kept = stores.cluster.faults.value.flatMap(({ fault }) => (fault.kind === 'cut' ? [] : fault));
      return faults.set(
        [...kept, ...createPartitionFaults(side, listRest(stores), stores.roster.clients)],
        run,
      );
    }),
  };
}

/** Toggles the loss of some messages to and from a node. The fault can be removed even if the node is down. */
export function dropNodeMessages(member: Member): Action {
  const findActive = ({ cluster }: Stores) =>
    findActiveFaultsBetween(cluster.faults.value, 'drop', member.id, anyNodeWildcard);
  return {
    ...toggleFaults(findActive, () => createBidirectionalFaults('drop', member.id, anyNodeWildcard)),
    label: () => faultsText.value.drop(Math.round(presetDropRate * 100)),
    isAvailable: (stores) =>
      canControl(stores.cluster) &&
      (findActive(stores).length > 0 || nodeDownDisabledReason(member) === null),
  };
}

/** Changes a node's clock. A changed rate can be switched off again, but a jump cannot be undone. */
export function skewClock(member: Member, preset: ClockFaultPreset): Action {
  const create = ({ cluster }: Stores) => createClockFault(preset, member.id, cluster.status.value.speed);
  const findActive = (stores: Stores): readonly ActiveFault[] =>
    stores.cluster.faults.value.filter(
      ({ fault }) =>
        fault.kind === 'clock' &&
        fault.node === member.id &&
        fault.rate !== 1 &&
        fault.rate === create(stores).rate,
    );
  return {
    ...toggleFaults(findActive, (stores) => [create(stores)]),
    label: () => faultsText.value.clock[preset],
    disabledReason: ({ commands }) => commands.controlsDisabledReason() ?? nodeDownDisabledReason(member),
  };
}

/** Removes the faults that `findActive` returns or, if there are none, adds those that `create` returns. */
function toggleFaults(
  findActive: (stores: Stores) => readonly ActiveFault[],
  create: (stores: Stores) => readonly Fault[],
): Pick<Action, 'isPressed' | 'perform'> {
  return {
    isPressed: (stores) => findActive(stores).length > 0,
    perform: controlRun(({ faults }, run, stores) => {
      const active = findActive(stores).map(({ id }) => id);
      return faults.replace(active, active.length > 0 ? [] : create(stores), run);
    }),
  };
}

export function removeFaults(ids: readonly string[]): Action {
  return {
    label: () => commonText.value.remove,
    kind: () => 'quiet',
    disabledReason: ({ commands }) => commands.controlsDisabledReason(),
    perform: controlRun(({ faults }, run) => faults.replace(ids, [], run)),
  };
}

/** Makes a node submit, broadcast or propose a value. */
export function submitValueVia({ id, isSelf }: Member, value: string): Action {
  return {
    label: () => redact(value),
    perform: controlRun(async (control, run, { cluster, commands }) => {
      const write = commands.toWrite(value);
      if (isSelf) commands.sendMessage(value);
      else if (write !== null) await control.submit(id, write, run);
      else if (getProtocolKind(cluster) === 'decision') await control.propose(id, value, run);
      else await control.broadcast(id, value, run);
    }),
  };
}

/** Makes a node submit a store command. Another tab's node reports the result only in its trace. */
export function submitCommandVia({ id }: Member, command: Command): Action {
  return {
    label: () => redact(formatCommandText(command)),
    isAvailable: ({ cluster }) => getProtocolKind(cluster) === 'log',
    perform: controlRun(async (control, run, { commands }) => {
      const client = control.clientOf(id);
      if (client === null) await control.submit(id, command, run);
      else commands.submit(command, { node: id, client });
    }),
  };
}

/** Opens a message's inspector. It pauses the run if this tab may, so that the message stays in flight. */
export function inspectMessage(message: TrackedMessage): Action {
  return {
    label: (stores) => messageText.value.inspect(getMessageName(stores, message)),
    perform: async ({ cluster, selection }) => {
      selection.inspect({ message });
      if (canControl(cluster) && isRunActive(cluster) && !cluster.readStatus().paused)
        await requireControl(cluster).pause(getRunId(cluster));
    },
  };
}

/** Delivers, duplicates, delays or drops one message of a paused run. */
export function stepMessage(how: MessageStepKind, message: TrackedMessage): Action {
  return {
    ...step(createMessageStep(how, message), message),
    label: () =>
      how === 'delay' ? stepText.value.delay(commonText.value.ms(messageStepDelayMs)) : stepText.value[how],
    ...(how === 'lose' ? { kind: () => 'fault' } : {}),
  };
}

export function createMessageStep(how: MessageStepKind, { id, to, info }: TrackedMessage): ManualStepRequest {
  const steps = {
    deliver: { deliver: id },
    duplicate: { duplicate: id },
    delay: { delay: id },
    lose: { lose: id },
  };
  return { node: to, kind: info.kind, ...steps[how] };
}

/** Toggles a fault for all later messages from a message's sender to its receiver. */
export function toggleOneWayFault(kind: 'delay' | 'duplicate' | 'cut', { from, to }: TrackedMessage): Action {
  const findActive = ({ cluster }: Stores) =>
    cluster.faults.value.filter(({ fault }) => fault.kind === kind && fault.from === from && fault.to === to);
  return {
    ...toggleFaults(findActive, () => [
      kind === 'delay' ? { kind, from, to, ms: presetDelayMs } : { kind, from, to },
    ]),
    label: () =>
      kind === 'delay'
        ? messageText.value.delay(commonText.value.ms(presetDelayMs))
        : messageText.value[kind],
    disabledReason: ({ commands }) => commands.controlsDisabledReason(),
  };
}

export function fireTimer(node: string, timer: string): Action {
  return {
    ...step({ node, fire: timer }),
    label: () => stepText.value.fire,
    title: (stores) => describeFiring(stores, timer),
  };
}

/** Fires a timer whether or not the run is paused. */
export function expireTimer(node: string, timer: string): Action {
  return {
    label: (stores) => describeFiring(stores, timer),
    perform: controlRun(async (control, run, { cluster }) => {
      const { paused } = cluster.readStatus();
      if (!paused) await control.pause(run);
      try {
        await control.step({ node, fire: timer }, run);
      } finally {
        if (!paused) await control.resume(run);
      }
    }),
  };
}

function describeFiring({ cluster }: Stores, timer: string): string {
  return stepText.value.fireTitle(getOwn(getRunProtocolText(cluster).timers, timer) ?? timer);
}

/** Returns the name of a message's type in the running protocol's terms. */
export function getMessageName({ cluster }: Stores<'cluster'>, { info }: TrackedMessage): string {
  return getOwn(getRunProtocolText(cluster).messageNames, info.kind) ?? info.kind;
}

/**
 * Returns an action that runs one step of a paused run. If the step handles `message`, the action is disabled
 * while that message may not overtake an earlier one.
 */
function step(request: ManualStepRequest, message?: TrackedMessage): Omit<Action, 'label'> {
  return {
    isAvailable: ({ cluster }) => cluster.status.value.paused && canControl(cluster),
    disabledReason: (stores) =>
      stores.commands.controlsDisabledReason() ??
      (message === undefined ? null : outOfOrderDisabledReason(stores, message)),
    perform: controlRun((control, run) => control.step(request, run)),
  };
}

/**
 * Returns the reason to show on a disabled button if the protocol assumes ordered links and an earlier message
 * is waiting on the same link, and null otherwise.
 */
export function outOfOrderDisabledReason(
  { cluster, viewStore }: Stores,
  message: TrackedMessage,
): string | null {
  return !assumesOrderedLinks(cluster) || isNextMessageOnLink(viewStore.panels.value, message)
    ? null
    : actionErrorsText.value['not-first'];
}

/** Cuts, slows or restores one link. A fault that also affects other links remains on those. */
export function changeLink(ends: LinkEnds, change: 'cut' | 'delay' | 'restore'): Action {
  return {
    label: () => actionText.value.link[change],
    kind: () => (change === 'restore' ? 'main' : 'plain'),
    isAvailable: ({ cluster }) => {
      const active = listLinkFaults(cluster.faults.value, ends);
      return change === 'restore' ? active.length > 0 : active.every(({ fault }) => fault.kind !== change);
    },
    perform: controlRun(({ faults }, run, { cluster, roster }) => {
      const active = listLinkFaults(cluster.faults.value, ends);
      const nodes = roster.nodes.value.filter((id) => roster.tab(id) !== undefined);
      const kept = active.flatMap(({ fault }) => exemptLink(fault, ends, nodes));
      const added = change === 'restore' ? [] : createBidirectionalFaults(change, ...ends);
      return faults.replace(
        active.map(({ id }) => id),
        [...kept, ...added],
        run,
      );
    }),
  };
}

const listAllLinkFaults = ({ cluster }: Stores) =>
  cluster.faults.value.filter(({ fault }) => fault.kind !== 'clock');

export const restoreAllLinks: Action = {
  label: () => actionText.value.link.restoreAll,
  isAvailable: (stores) => listAllLinkFaults(stores).length > 0,
  perform: controlRun(({ faults }, run, stores) =>
    faults.replace(
      listAllLinkFaults(stores).map(({ id }) => id),
      [],
      run,
    ),
  ),
};
