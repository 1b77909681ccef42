import type {
  Effect,
  Index,
  InstanceName,
  NodeId,
  Observation,
  ProtocolKind,
  Reign,
} from '../../core/index.js';
import { writtenIn } from '../../store/index.js';
import type { MessageId } from '../../trace/index.js';

/** A single step in a paused cluster: deliver or drop a waiting message, or fire a timer. */
export type LabStep =
  | { readonly kind: 'deliver' | 'lose'; readonly message: MessageId }
  | { readonly kind: 'fire'; readonly instance: InstanceName; readonly timer: string };

/**
 * The reason why a step failed: the cluster is not paused, no such message or timer is waiting, or an earlier
 * message from the same sender must be handled first.
 */
export type StepError = 'not-paused' | 'nothing-waits' | 'not-first';

export const milestones = ['stand', 'vote', 'lead', 'commit'] as const;
/**
 * An event at which a running cluster can pause: the next candidacy (`stand`), vote, new leader or committed
 * command. In single-decree protocols, `commit` is the next server to learn the chosen value. Raft's
 * pre-votes do not count.
 */
export type Milestone = (typeof milestones)[number];

/**
 * The milestone at which to pause. `committed` is the highest index already committed on any node, so that
 * committing it again, as a new leader does, is ignored.
 */
export type Until = { readonly milestone: Milestone; readonly committed: Index };

/** Detects from a server's observations when it reaches a milestone. */
export class MilestoneWatch {
  readonly #milestone: Milestone;
  readonly #self: NodeId;
  readonly #kind: ProtocolKind;
  readonly #committed: Index;
  #commitIndex: number;
  #votes: string;
  #stands: Reign | null;
  #leads: Reign | null;

  constructor(
    { milestone, committed }: Until,
    self: NodeId,
    now: Observation,
    { kind }: { readonly kind: ProtocolKind },
  ) {
    this.#kind = kind;
    this.#committed = committed;
    this.#milestone = milestone;
    this.#self = self;
    this.#commitIndex = now.commitIndex;
    this.#votes = votesText(now);
    this.#stands = standsIn(now);
    this.#leads = this.#leadsIn(now);
  }

  /** Called after each step with its effects. Returns true if the step reached the milestone. */
  isReached(now: Observation, effects: readonly Effect<unknown>[] = []): boolean {
    switch (this.#milestone) {
      case 'commit':
        if (this.#kind !== 'log') return now.commitIndex > this.#commitIndex;
        return effects.some((effect) => commitsWord(effect, this.#committed));
      case 'stand': {
        const before = this.#stands;
        this.#stands = standsIn(now);
        return this.#stands !== null && this.#stands !== before;
      }
      case 'lead': {
        const before = this.#leads;
        this.#leads = this.#leadsIn(now);
        return this.#leads !== null && this.#leads !== before;
      }
      case 'vote':
        return this.#hasNewVote(now);
    }
  }

  #leadsIn({ leader, reign, votesNeeded }: Observation): Reign | null {
    return leader === this.#self && votesNeeded === undefined ? reign : null;
  }

  #hasNewVote(now: Observation): boolean {
    const votes = votesText(now);
    const isNew = votes !== this.#votes && votes !== '';
    // The deciding vote is never observed: by then the node leads, or its proposal is chosen.
    const isDecided = now.leader === null && now.commitIndex > this.#commitIndex;
    const isLast = this.#votes !== '' && votes === '' && (now.leader === this.#self || isDecided);
    this.#votes = votes;
    this.#commitIndex = now.commitIndex;
    return isNew || isLast;
  }
}

/**
 * Returns whether the effect commits a user's command. Entries that open an epoch or a session do not count.
 */
function commitsWord(effect: Effect<unknown>, after: Index): boolean {
  if (effect.type !== 'commit' || effect.isTentative === true) return false;
  return effect.entries.some(
    ({ index, command }) => index > after && command !== null && writtenIn(command) !== null,
  );
}

/** Returns the epoch in which the node is a candidate, or null. A pre-candidate does not count. */
function standsIn({ votes, role, reign }: Observation): Reign | null {
  return votes === undefined || role === 'pre-candidate' ? null : reign;
}

function votesText({ votes, reign, role }: Observation): string {
  if (role === 'pre-candidate') return '';
  const given = Object.entries(votes ?? {}).map(([node, vote]) => `${node} ${vote}`);
  return given.length === 0 ? '' : `${reign} ${given.sort().join()}`;
}
