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

/** One thing that can happen in a lab that is paused: a message that waits here is delivered, or lost, or a timer fires. */
export type LabStep =
  | { readonly kind: 'deliver' | 'lose'; readonly message: MessageId }
  | { readonly kind: 'fire'; readonly instance: InstanceName; readonly timer: string };

/**
 * Why a step was not taken: the lab is not paused, no such message or timer waits here, or another message of the same
 * sender comes first.
 */
export type StepError = 'not-paused' | 'nothing-waits' | 'not-first';

export const milestones = ['stand', 'vote', 'lead', 'commit'] as const;
/**
 * What a lab can run on to: the next server that asks to lead, the next vote that one gets, the next one that leads, the next word that is
 * decided; where one value alone is chosen, the next server that knows it. Raft's pre-votes are none of these.
 */
export type Milestone = (typeof milestones)[number];

/** `committed`: up to there some node had decided before. Who commits that, too, as a new leader does, has decided nothing new. */
export type Until = { readonly milestone: Milestone; readonly committed: Index };

/** Tells when a server has come to a milestone, by what it shows of itself. */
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

  /** Looks after a step, which had these effects; true once it is there. */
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
    // Who has the last vote that it needs shows none any more: it leads, or what it proposed is decided.
    const isDecided = now.leader === null && now.commitIndex > this.#commitIndex;
    const isLast = this.#votes !== '' && votes === '' && (now.leader === this.#self || isDecided);
    this.#votes = votes;
    this.#commitIndex = now.commitIndex;
    return isNew || isLast;
  }
}

/** What opens a reign or a session is committed, too, and nobody has said it. */
function commitsWord(effect: Effect<unknown>, after: Index): boolean {
  if (effect.type !== 'commit' || effect.isTentative === true) return false;
  return effect.entries.some(
    ({ index, command }) => index > after && command !== null && writtenIn(command) !== null,
  );
}

/** The reign that this node asks for. Who only asks whether it would get votes has not stood up. */
function standsIn({ votes, role, reign }: Observation): Reign | null {
  return votes === undefined || role === 'pre-candidate' ? null : reign;
}

function votesText({ votes, reign, role }: Observation): string {
  if (role === 'pre-candidate') return '';
  const given = Object.entries(votes ?? {}).map(([node, vote]) => `${node} ${vote}`);
  return given.length === 0 ? '' : `${reign} ${given.sort().join()}`;
}
