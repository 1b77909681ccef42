import type { NodeId } from '@quorate/protocols/core';
import type { CounterexampleTopic } from '../../workbench/rules/counterexample-link.js';
import { hasDecided, hasLostDisk, lacksQuorum } from './table-facts.js';
import { isDown, isSpare, type TableState, type Voter } from './table-state.js';

/** A step that clears a fault. */
export type Repair =
  | { readonly kind: 'heal' | 'startOver' }
  | { readonly kind: 'restoreRules' }
  | { readonly kind: 'restart'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'stopLying'; readonly nodes: readonly NodeId[] };

/** Nodes become Byzantine. The press that completes the step also submits `value`, so that the lie shows at once. */
export type LieStep = {
  readonly kind: 'lie' | 'collude';
  readonly nodes: readonly NodeId[];
  /** Null if further nodes have to join in after these. */
  readonly value: number | null;
  /** The node that lied in the previous experiment, and now follows the protocol again. */
  readonly relieves?: NodeId;
};

/** `takeOver` transfers the leadership without a press, and `promote` with one. */
export type LeaderStep = {
  readonly kind: 'openTab' | 'takeOver' | 'promote' | 'closeTab';
  readonly node: NodeId;
};

/** One thing that the table is asked to do. */
export type Step =
  /** `watch` awaits an experiment's outcome, and `wait` a cluster that is ready for its action. */
  | { readonly kind: 'watch' | 'wait' | 'paused' }
  | { readonly kind: 'invite' | 'chooseLab' | 'openRules' }
  /** The table finds its own way. `topic` is the counterexample that shows one. */
  | { readonly kind: 'explore'; readonly topic?: CounterexampleTopic }
  | Exclude<Repair, { readonly kind: 'stopLying' | 'restoreRules' }>
  /** The table is busy with faults of its own. One press clears those that would spoil the experiment. */
  | { readonly kind: 'setUp'; readonly repairs: readonly Repair[] }
  | { readonly kind: 'switch'; readonly protocol: string }
  /** `value` is the index of the preferred one among the room's preset values. Without a `node`, anybody may submit it. */
  | { readonly kind: 'submit'; readonly value: number; readonly node?: NodeId }
  /** Two nodes propose different values at the same instant. */
  | { readonly kind: 'race'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'partition' | 'crash' | 'play' | 'wipe'; readonly nodes: readonly NodeId[] }
  | LieStep
  | LeaderStep
  /** An absent person returns, with the `spares` in their tab. If `isOptional`, the table may go on without them. */
  | {
      readonly kind: 'return';
      readonly node: NodeId;
      readonly spares: readonly NodeId[];
      readonly isOptional: boolean;
    };

/** A condition of an experiment. Returns what establishes it, or null if it holds. */
export type Need = (table: TableState) => Step | Repair | null;

export const watch: Step = { kind: 'watch' };
export const wait: Step = { kind: 'wait' };

/** Returns whether a step asks nothing of anybody. */
export function isWaiting({ kind }: Step): boolean {
  return kind === 'watch' || kind === 'wait' || kind === 'paused';
}

export function isRepair(step: Step | Repair): step is Repair {
  return ['heal', 'startOver', 'restoreRules', 'restart', 'stopLying'].includes(step.kind);
}

/** Returns the spares among some voters or, if there are none, the people. */
export function listActors(voters: readonly Voter[]): readonly NodeId[] {
  return (voters.some(isSpare) ? voters.filter(isSpare) : voters).map(({ id }) => id);
}

export function crash(voters: readonly Voter[]): Step | null {
  return voters.length === 0 ? null : { kind: 'crash', nodes: listActors(voters) };
}

/** Returns the next step towards having every voter up, or null if they are. */
export function bringBack({ voters, quorum }: TableState, mayGoOnWithout = true): Step | null {
  const crashed = voters.flatMap(({ id, state }) => (state === 'crashed' ? id : []));
  if (crashed.length > 0) return { kind: 'restart', nodes: crashed };
  const absent = voters.filter(({ state }) => state === 'absent');
  const node = (absent.find(isSpare) ?? absent[0])?.person;
  if (node === undefined) return voters.every(({ state }) => state === 'up') ? null : wait;
  const spares = absent.flatMap((voter) => (isSpare(voter) && voter.person === node ? voter.id : []));
  return {
    kind: 'return',
    node,
    spares,
    isOptional: mayGoOnWithout || voters.length - absent.length < quorum,
  };
}

export const everyone: Need = (table) => bringBack(table);

export function aQuorum(table: TableState): Step | null {
  return lacksQuorum(table) ? bringBack(table) : null;
}

export function workingLinks({ linkFaults }: TableState): Step | null {
  return linkFaults.length > 0 ? { kind: 'heal' } : null;
}

export function fixedVoters({ isChangingVoters }: TableState): Step | null {
  return isChangingVoters ? wait : null;
}

/** Nothing within a run repairs a violation. */
export const noViolation: Need = ({ isViolated }) => (isViolated ? { kind: 'startOver' } : null);

export const standardRules: Need = ({ changedRules }) => (changedRules ? { kind: 'restoreRules' } : null);

export const intactDisks: Need = (table) => (hasLostDisk(table) ? { kind: 'startOver' } : null);

export const anEarlierValue: Need = (table) => (hasDecided(table) ? null : submit(table, 0));

/** Returns the condition that only the voters that `isWanted` are Byzantine. */
export function correctExcept(isWanted: (voter: Voter, table: TableState) => boolean): Need {
  return (table) => {
    const unwanted = table.up.filter((voter) => voter.strategies.length > 0 && !isWanted(voter, table));
    return unwanted.length === 0 ? null : { kind: 'stopLying', nodes: unwanted.map(({ id }) => id) };
  };
}

/**
 * Like `correctExcept`, for an experiment that needs a violation. The invariants ignore a formerly Byzantine node for
 * the rest of the run.
 */
export function neverByzantineExcept(isWanted: (voter: Voter, table: TableState) => boolean): Need {
  return (table) =>
    table.voters.some((voter) => voter.hasLied && !isWanted(voter, table)) ? { kind: 'startOver' } : null;
}

export const allCorrect = correctExcept(() => false);

/** Asks anybody to submit a value, unless one is on its way. A spare has no user, so some person's node must be running. */
export function submit(table: TableState, value: number): Step {
  const people = table.voters.filter((voter) => !isSpare(voter));
  if (people.every(isDown)) return bringBack({ ...table, voters: people }) ?? wait;
  if (!table.hasPendingCommand) return { kind: 'submit', value };
  // A change of voters is a pending entry too, but the experiment's question is not about that entry.
  return fixedVoters(table) ?? watch;
}
