import type {
  Effect,
  Epoch,
  Index,
  InstanceName,
  NodeId,
  Observation,
  ProtocolKind,
} from '@quorate/protocols/core';
import { describeEntry } from '../../store/index.js';
import type { MessageId } from '../../trace/index.js';
import type { PauseTrigger } from '../breakpoints/breakpoint.js';
import type { MessageStepKind } from './message-steps.js';

/** A single step in a paused cluster: handle a waiting message, or fire a timer. */
export type ManualStep =
  | { readonly kind: MessageStepKind; readonly message: MessageId }
  | { readonly kind: 'fire'; readonly instance: InstanceName; readonly timer: string };

/**
 * The reason why a step failed: the cluster is not paused, no such message or timer is waiting, or the protocol
 * assumes ordered links and an earlier message is waiting on the same link.
 */
export type ManualStepError = 'not-paused' | 'not-pending' | 'not-first';

/**
 * The protocol event at which a running cluster should pause. `committed` is the highest index already
 * committed on any node, so that a new leader that commits it again does not trigger the pause.
 */
export type PauseCondition = { readonly milestone: PauseTrigger; readonly committed: Index };

/**
 * Detects when a node reaches the protocol event at which the user asked to pause, such as a vote or a
 * commit.
 */
export class PauseTriggerDetector {
  private readonly milestone: PauseTrigger;
  private readonly self: NodeId;
  private readonly kind: ProtocolKind;
  private readonly committed: Index;
  private commitIndex: number;
  private votes: string;
  private candidateEpoch: Epoch | null;
  private leaderEpoch: Epoch | null;

  constructor(
    { milestone, committed }: PauseCondition,
    self: NodeId,
    observation: Observation,
    { kind }: { readonly kind: ProtocolKind },
  ) {
    this.kind = kind;
    this.committed = committed;
    this.milestone = milestone;
    this.self = self;
    this.commitIndex = observation.commitIndex;
    this.votes = votesText(observation);
    this.candidateEpoch = candidateEpochOf(observation);
    this.leaderEpoch = this.leaderEpochOf(observation);
  }

  /**
   * Returns whether the server's latest step produced the event at which to pause. Call it after each step,
   * with the server's visible state and the step's effects.
   */
  isReached(observation: Observation, effects: readonly Effect<unknown>[] = []): boolean {
    switch (this.milestone) {
      case 'commit':
        if (this.kind !== 'log') return observation.commitIndex > this.commitIndex;
        return effects.some((effect) => commitsUserCommand(effect, this.committed));
      case 'candidacy': {
        const before = this.candidateEpoch;
        this.candidateEpoch = candidateEpochOf(observation);
        return this.candidateEpoch !== null && this.candidateEpoch !== before;
      }
      case 'lead': {
        const before = this.leaderEpoch;
        this.leaderEpoch = this.leaderEpochOf(observation);
        return this.leaderEpoch !== null && this.leaderEpoch !== before;
      }
      case 'vote':
        return this.hasNewVote(observation);
    }
  }

  private leaderEpochOf({ leader, epoch, votesNeeded }: Observation): Epoch | null {
    return leader === this.self && votesNeeded === undefined ? epoch : null;
  }

  private hasNewVote(observation: Observation): boolean {
    const votes = votesText(observation);
    const isNew = votes !== this.votes && votes !== '';
    // The deciding vote is never observed: by then the node leads, or its proposal is chosen.
    const isDecided = observation.leader === null && observation.commitIndex > this.commitIndex;
    const isLast = this.votes !== '' && votes === '' && (observation.leader === this.self || isDecided);
    this.votes = votes;
    this.commitIndex = observation.commitIndex;
    return isNew || isLast;
  }
}

/**
 * Returns whether the effect commits a user's command. Entries that open an epoch do not count.
 */
function commitsUserCommand(effect: Effect<unknown>, after: Index): boolean {
  if (effect.type !== 'commit') return false;
  return effect.entries.some(
    ({ index, command }) => index > after && command !== null && describeEntry(command) !== null,
  );
}

/** Returns the epoch in which the node is a candidate, or null. A pre-candidate does not count. */
function candidateEpochOf({ votes, role, epoch }: Observation): Epoch | null {
  return votes === undefined || role === 'pre-candidate' ? null : epoch;
}

function votesText({ votes, epoch, role }: Observation): string {
  if (role === 'pre-candidate') return '';
  const given = Object.entries(votes ?? {}).map(([node, vote]) => `${node} ${vote}`);
  return given.length === 0 ? '' : `${epoch} ${given.sort().join()}`;
}
