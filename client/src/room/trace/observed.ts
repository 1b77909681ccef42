import { leaderAmong, leads, type NodeId, type Observation, serverInstance } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { NodeSummary, Status } from '../../api/types.js';

/** The part of `status()` about a node, or about a cluster seen from without. */
export type Seen = Pick<
  Status,
  'role' | 'reign' | 'leader' | 'lastIndex' | 'commitIndex' | 'appliedIndex' | 'digest'
>;

export const nothingSeen: Seen = {
  role: null,
  reign: 0,
  leader: null,
  lastIndex: 0,
  commitIndex: 0,
  appliedIndex: 0,
  digest: null,
};

/** Members of the cluster: `incoming` are the next voters while two sets overlap, `learners` have no vote yet. */
export type Membership = Pick<Status, 'voters' | 'incoming' | 'learners'>;

/** How far a node's log goes, as it last told. */
export type Survivor = { readonly node: string; readonly lastIndex: number; readonly committedIndex: number };

/** The newest that this tab has seen of one run: of its own server, and of whoever leads. */
export class Observed {
  readonly #run: string;
  readonly #self: string;
  readonly #isUp: (node: NodeId) => boolean;
  #own: NodeSummary | null = null;
  /** The newest of this node's lives; what is told of an earlier one comes late. */
  #life = 0;
  #lastLeader: { readonly node: NodeId; readonly observation: Observation } | null = null;
  readonly #newest = new Map<string, NodeSummary>();

  /** `isUp`: whether a node runs, as far as the room knows. */
  constructor(run: string, self: string, isUp: (node: NodeId) => boolean) {
    this.#run = run;
    this.#self = self;
    this.#isUp = isUp;
  }

  /** The node lost its memory: what it was says nothing of the one that takes its place. */
  forgetOwn(): void {
    this.#own = null;
  }

  takeEvent(event: TraceEvent): void {
    if (event.run !== this.#run || event.instance !== serverInstance || event.type !== 'state') return;
    const { node, observation, applied = null, decided = [], tally = [] } = event;
    const told = { observation, applied, decided, tally };
    if (node === this.#self && event.life >= this.#life) {
      this.#life = event.life;
      this.#own = told;
    }
    this.#newest.set(node, told);
    if (leads(node, observation) && observation.reign >= (this.#leader?.reign ?? 0))
      this.#lastLeader = { node, observation };
  }

  /** Discards everything that a node has reported. */
  forget(node: NodeId): void {
    this.#newest.delete(node);
    if (this.#lastLeader?.node === node) this.#lastLeader = null;
  }

  get #leader(): Observation | null {
    return this.#lastLeader?.observation ?? null;
  }

  /** This node's own server, as it last told; it may follow a leader that is gone until it misses it. */
  own(): Seen {
    if (this.#own === null) return nothingSeen;
    const { role, reign, leader, lastIndex, commitIndex, appliedIndex } = this.#own.observation;
    const isLed = leader !== null && this.#isUp(leader);
    return {
      role,
      reign,
      leader: isLed ? leader : null,
      lastIndex,
      commitIndex,
      appliedIndex,
      digest: this.#own.applied?.[1] ?? null,
    };
  }

  /** The cluster as its leader tells, or while nobody leads as the last one did: for tabs without a vote. */
  fromOutside(role: string | null): Seen {
    const leader = leaderAmong(
      [...this.#newest].flatMap(([node, { observation }]) => (this.#isUp(node) ? [[node, observation]] : [])),
    );
    const told = leader === null ? this.#leader : this.#newest.get(leader)?.observation;
    if (!told) return { ...nothingSeen, role };
    const { reign, lastIndex, commitIndex } = told;
    return { ...nothingSeen, role, reign, leader, lastIndex, commitIndex };
  }

  /** The last words decided, as whoever has decided most tells them; one that is gone may have been the last to know. */
  decided(): readonly string[] {
    const told = [...this.#newest.values()].filter(({ decided }) => decided.length > 0);
    return told.toSorted((one, other) => decidedBy(other) - decidedBy(one))[0]?.decided ?? [];
  }

  /** The highest index that some node has last told to be committed. */
  get committed(): number {
    return Math.max(0, ...[...this.#newest.values()].map(({ observation }) => observation.commitIndex));
  }

  /** Every node, as it last told of itself. */
  nodes(): { readonly [node: string]: NodeSummary } {
    return Object.fromEntries(this.#newest);
  }

  /** The voters as the newest reign tells them; `initial` where the protocol says nothing of it. */
  membership(initial: readonly string[]): Membership {
    const observation = this.#own?.observation ?? null;
    const own = observation?.voters === undefined ? null : observation;
    const isOwnNewer = own !== null && own.reign > (this.#leader?.reign ?? 0);
    const told = isOwnNewer ? own : (this.#leader ?? own);
    return {
      voters: told?.voters ?? initial,
      incoming: told?.incoming ?? [],
      learners: told?.learners ?? [],
    };
  }

  /** The one of these nodes whose log is the most up to date (section 5.4.1), or null where none has told of its log. */
  mostAdvanced(nodes: readonly string[]): Survivor | null {
    let best: { readonly reign: number; readonly survivor: Survivor } | null = null;
    for (const node of nodes) {
      const told = this.#newest.get(node)?.observation;
      if (told === undefined) continue;
      const reign = told.logReigns.at(-1)?.[1] ?? 0;
      const { lastIndex } = told;
      const isBetter =
        best === null || reign > best.reign || (reign === best.reign && lastIndex > best.survivor.lastIndex);
      if (isBetter) best = { reign, survivor: { node, lastIndex, committedIndex: told.commitIndex } };
    }
    return best?.survivor ?? null;
  }
}

/** How many entries it has committed, or broadcasts it has delivered. */
function decidedBy({ observation: { commitIndex, detail } }: NodeSummary): number {
  return commitIndex + Number(detail['delivered'] ?? 0);
}
