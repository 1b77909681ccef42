import { nextBoolean, nextFloat, nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import { findManifest, listProtocolNames } from '@quorate/protocols/manifest';
import { byzantineStrategies } from '@quorate/runtime/faults';
import type { Fault, QuorateApi } from '../../src/api/types.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import type { RequiredPermission } from './permissions.js';

/** The simulated user who performs the next action. `serial` is used to generate unique names and paths. */
export type SimulatedUser = {
  readonly tab: VirtualTab;
  readonly tabs: readonly VirtualTab[];
  readonly random: RandomState;
  readonly serial: number;
};

/**
 * A user action in the room fuzzer: its label, the permission it requires, and the `window.quorate` call that
 * performs it.
 */
export type UserAction = {
  readonly text: string;
  readonly needs: RequiredPermission;
  readonly call: (quorate: QuorateApi) => Promise<unknown>;
  /** The node that the action crashes. */
  readonly crashes?: string;
  /**
   * Set if the action must complete quickly, because it is a single command that the target tab handles
   * immediately.
   */
  readonly isPrompt?: true;
  /** Set if the action adds or removes a Byzantine behaviour. */
  readonly isByzantine?: true;
  /** The name that the action assigns to a tab if it succeeds. */
  readonly renames?: { readonly node: string; readonly name: string };
  readonly puts?: { readonly path: string; readonly value: number };
};

export function createPermitAction(students: Parameters<QuorateApi['setStudentPermissions']>[0]): UserAction {
  return {
    text: `permit ${students}`,
    needs: 'co-host',
    call: (quorate) => quorate.setStudentPermissions(students),
  };
}

export function createRemoveAction(node: string): UserAction {
  return { text: 'remove a tab', needs: 'co-host', call: ({ members }) => members.remove(node) };
}

export function createCrashOwnNodeAction({ tab }: Pick<SimulatedUser, 'tab'>): UserAction {
  return { text: 'crash own node', needs: 'own-node', crashes: tab.id, call: (quorate) => quorate.crash() };
}

/** Returns an action that gives a random tab a unique name. */
export function createRenameAction(actor: SimulatedUser, what: string): UserAction {
  const node = randomTab(actor).id;
  const name = `${what} ${actor.serial}`;
  const call: UserAction['call'] = ({ members }) => members.rename(node, name);
  return { text: `rename to ${name}`, needs: 'co-host', renames: { node, name }, call };
}

export const stopSignalingAction: UserAction = {
  text: 'stop signaling',
  needs: 'co-host',
  call: (quorate) => quorate.stopSignaling(),
};

/** Returns an action that starts a random protocol on all connected tabs. */
export function createStartRunAction({ random }: Pick<SimulatedUser, 'random'>): UserAction {
  const protocol = pickRandom(random, protocols);
  return { text: `start ${protocol}`, needs: 'control', call: (quorate) => quorate.start({ protocol }) };
}

/** Returns an action that transfers leadership to a random tab. */
export function createTransferLeadershipAction(actor: Pick<SimulatedUser, 'tabs' | 'random'>): UserAction {
  const node = pickRandom(actor.random, actor.tabs).id;
  return {
    text: 'transfer leadership',
    needs: 'control',
    call: (quorate) => quorate.transferLeadership(node),
  };
}

/** Returns a client request that suits the protocol: a put, a proposal or a broadcast. */
function clientRequestAction({ serial }: SimulatedUser, protocol: string | undefined): UserAction {
  const kind = findManifest(protocol ?? '')?.kind;
  if (kind === 'decision')
    return { text: 'propose', needs: 'none', call: (quorate) => quorate.propose(serial) };
  if (kind === 'broadcast')
    return { text: 'broadcast', needs: 'none', call: (quorate) => quorate.broadcast(serial) };
  const path = `/put/${serial}`;
  return {
    text: `put ${path}`,
    needs: 'none',
    puts: { path, value: serial },
    call: (quorate) => quorate.submit({ op: 'put', path, value: serial }),
  };
}

export const endRoomAction: UserAction = {
  text: 'end the room',
  needs: 'host',
  call: (quorate) => quorate.endRoom(),
};

export function createRestartAction(node: string, needs: RequiredPermission): UserAction {
  return { text: 'restart a node', needs, isPrompt: true, call: (quorate) => quorate.restart(node) };
}

export function createDismissCoHostAction(node: string): UserAction {
  return { text: 'dismiss', needs: 'host', call: ({ members }) => members.dismiss(node) };
}

export const reconfigureActionLabel = 'reconfigure';

type WeightedAction = readonly [weight: number, createAction: (actor: SimulatedUser) => UserAction];

/**
 * Every protocol. Raft has extra weight because only it supports membership changes and leadership transfer.
 */
const protocols = [...listProtocolNames(), 'raft', 'raft'] as const;

function randomTab({ tabs, random }: SimulatedUser): VirtualTab {
  return pickRandom(random, tabs);
}

function fault(actor: SimulatedUser): Fault {
  const { random, tab } = actor;
  const [from, to] = [pickRandom(random, [tab.id, '*']), randomTab(actor).id];
  return pickRandom<Fault>(random, [
    { kind: 'cut', from, to },
    { kind: 'drop', from, to, rate: 0.5 },
    { kind: 'delay', from, to, ms: 200 },
  ]);
}

function getFaultPermission(by: string, given: Fault | null): 'own-node' | 'control' {
  return given?.kind === 'cut' && given.from === '*' && given.to === by ? 'own-node' : 'control';
}

const weightedActions: readonly WeightedAction[] = [
  [6, createStartRunAction],
  [0.2, () => endRoomAction],
  [1, () => ({ text: 'stop', needs: 'control', call: (quorate) => quorate.stop() })],
  [
    2,
    ({ random }) => {
      const groups = nextInt(random, 1, 2);
      return { text: 'split', needs: 'co-host', call: (quorate) => quorate.groups.split(groups) };
    },
  ],
  [1, () => ({ text: 'merge', needs: 'co-host', call: ({ groups }) => groups.merge() })],
  [
    3,
    (actor) => {
      const given = fault(actor);
      return {
        text: `add ${given.kind}`,
        needs: getFaultPermission(actor.tab.id, given),
        call: ({ faults }) => faults.add(given),
      };
    },
  ],
  [
    1,
    (actor) => {
      const given = [fault(actor), fault(actor)];
      return { text: 'other faults', needs: 'control', call: ({ faults }) => faults.set(given) };
    },
  ],
  [
    1,
    ({ tab, random }) => {
      const on = tab.room.document?.runs.flatMap(({ faults }) => faults) ?? [];
      const { id, fault: chosen } = on.length === 0 ? { id: 'none', fault: null } : pickRandom(random, on);
      return {
        text: 'remove a fault',
        needs: getFaultPermission(tab.id, chosen),
        call: ({ faults }) => faults.remove(id),
      };
    },
  ],
  [1, () => ({ text: 'clear faults', needs: 'control', call: ({ faults }) => faults.clear() })],
  [
    2,
    () => ({ text: 'clear faults and restart', needs: 'control', call: (quorate) => quorate.clearFaults() }),
  ],
  [1, () => ({ text: 'pause', needs: 'control', call: (quorate) => quorate.pause() })],
  [2, () => ({ text: 'resume', needs: 'control', call: (quorate) => quorate.resume() })],
  [
    1,
    () => ({
      text: 'run until a commit',
      needs: 'control',
      call: (quorate) => quorate.step({ until: 'commit' }),
    }),
  ],
  [
    2,
    (actor) => {
      const node = randomTab(actor).id;
      const sent = actor.tab.room.trace.buffer.events().findLast(({ type }) => type === 'sent');
      const next =
        sent?.type === 'sent' && nextBoolean(actor.random, 0.5)
          ? { node: sent.to, deliver: sent.message }
          : { node, fire: 'election' };
      return { text: 'step', needs: 'control', call: (quorate) => quorate.step(next) };
    },
  ],
  [
    1,
    ({ random }) => {
      const speed = pickRandom(random, [1, 1 / 2, 1 / 40]);
      return { text: `speed ${speed}`, needs: 'control', call: (quorate) => quorate.speed.set(speed) };
    },
  ],
  [4, ({ random }) => createPermitAction(pickRandom(random, ['nothing', 'own-node', 'everything'] as const))],
  [5, (actor) => createRenameAction(actor, 'name')],
  [
    2,
    (actor) => {
      // Neither the host nor a co-host can be removed.
      const students = actor.tab.room.info().tabs.filter(({ host, coHost }) => !host && !coHost);
      const node = (students.length === 0 ? randomTab(actor) : pickRandom(actor.random, students)).id;
      return createRemoveAction(node);
    },
  ],
  [
    4,
    (actor) => {
      const node = randomTab(actor).id;
      return { text: 'appoint', needs: 'host', call: ({ members }) => members.appoint(node) };
    },
  ],
  [2, () => ({ text: 'lock the room', needs: 'co-host', call: ({ members }) => members.lock() })],
  [2, () => ({ text: 'unlock the room', needs: 'co-host', call: ({ members }) => members.unlock() })],
  [
    1,
    () => ({
      text: 'remove the latest arrivals',
      needs: 'co-host',
      call: async ({ members }) =>
        members.remove(
          members
            .list()
            .slice(3)
            .map(({ id }) => id),
        ),
    }),
  ],
  [2, (actor) => createDismissCoHostAction(randomTab(actor).id)],
  [4, createCrashOwnNodeAction],
  [4, () => ({ text: 'restart own node', needs: 'own-node', call: (quorate) => quorate.restart() })],
  [
    3,
    (actor) => {
      const node = randomTab(actor).id;
      const needs = node === actor.tab.id ? 'own-node' : 'control';
      return {
        text: 'crash a node',
        needs,
        crashes: node,
        isPrompt: true,
        call: (quorate) => quorate.crash(node),
      };
    },
  ],
  [
    3,
    (actor) => {
      const node = randomTab(actor).id;
      return createRestartAction(node, node === actor.tab.id ? 'own-node' : 'control');
    },
  ],
  [
    2,
    (actor) => {
      const node = randomTab(actor).id;
      const strategy = pickRandom(actor.random, byzantineStrategies);
      const needs = node === actor.tab.id ? 'own-node' : 'co-host';
      return {
        text: `Byzantine: ${strategy}`,
        isByzantine: true,
        needs,
        call: ({ byzantine }) => byzantine.add(node, strategy),
      };
    },
  ],
  [
    1,
    (actor) => {
      const node = randomTab(actor).id;
      const needs = node === actor.tab.id ? 'own-node' : 'co-host';
      return {
        text: 'remove a Byzantine behaviour',
        isByzantine: true,
        needs,
        call: ({ byzantine }) => byzantine.remove(node),
      };
    },
  ],
  [
    1,
    (actor) => {
      const node = randomTab(actor).id;
      const needs = node === actor.tab.id ? 'own-node' : 'co-host';
      return { text: 'reveal', needs, call: (quorate) => quorate.reveal(node) };
    },
  ],
  [
    1,
    (actor) => {
      const voters = actor.tabs.filter(() => nextBoolean(actor.random, 0.6)).map(({ id }) => id);
      return {
        text: reconfigureActionLabel,
        needs: 'control',
        call: (quorate) => quorate.reconfigure(voters),
      };
    },
  ],
  [1, createTransferLeadershipAction],
  [1, () => stopSignalingAction],
  [2, () => ({ text: 'resume signaling', needs: 'co-host', call: (quorate) => quorate.resumeSignaling() })],
  [16, (actor) => clientRequestAction(actor, actor.tab.room.run?.protocol)],
  [2, (actor) => clientRequestAction(actor, pickRandom(actor.random, protocols))],
];
const total = weightedActions.reduce((sum, [weight]) => sum + weight, 0);

/** Picks a random user action according to the weights. */
export function sampleUserAction(actor: SimulatedUser): UserAction {
  let left = nextFloat(actor.random) * total;
  for (const [weight, createAction] of weightedActions) {
    left -= weight;
    if (left <= 0) return createAction(actor);
  }
  throw new RangeError('the action weights do not add up');
}
