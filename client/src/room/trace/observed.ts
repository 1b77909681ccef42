import { leaderAmong, leads, type NodeId, type Observation, serverInstance } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { NodeSummary, Status } from '../../api/types.js';

/** The fields of `status()` that describe one node, or a cluster as seen by a non-voter. */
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

/**
 * A cluster's members. `incoming` is the new voter set during a membership change, and `learners` cannot vote
 * yet.
 */
export type Membership = Pick<Status, 'voters' | 'incoming' | 'learners'>;

/** The extent of a node's log, as that node last reported it. */
export type Survivor = { readonly node: string; readonly lastIndex: number; readonly committedIndex: number };

/**
 * The latest state that this tab has observed in one run: its own server's, the leader's, and every other
 * node's.
 */
export class Observed {
  readonly #run: string;
  readonly #self: string;
  readonly #isUp: (node: NodeId) => boolean;
  #own: NodeSummary | null = null;
  /** The newest incarnation of this tab's node. Events from earlier ones are stale. */
  #life = 0;
  #lastLeader: { readonly node: NodeId; readonly observation: Observation } | null = null;
  readonly #newest = new Map<string, NodeSummary>();

  /** `isUp` returns whether a node is running, as far as the room knows. */
  constructor(run: string, self: string, isUp: (node: NodeId) => boolean) {
    this.#run = run;
    this.#self = self;
    this.#isUp = isUp;
  }

  /**
   * Discards the state of this tab's own node after a crash, since it says nothing about the next
   * incarnation.
   */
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

  /**
   * Returns the latest status of this node's own server. The leader is null if it is down, even while the
   * server still follows it.
   */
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

  /**
   * Returns the cluster's status for a non-voter, as reported by the current leader or, if there is none, by
   * the last one.
   */
  fromOutside(role: string | null): Seen {
    const leader = leaderAmong(
      [...this.#newest].flatMap(([node, { observation }]) => (this.#isUp(node) ? [[node, observation]] : [])),
    );
    const told = leader === null ? this.#leader : this.#newest.get(leader)?.observation;
    if (!told) return { ...nothingSeen, role };
    const { reign, lastIndex, commitIndex } = told;
    return { ...nothingSeen, role, reign, leader, lastIndex, commitIndex };
  }

  /**
   * Returns the most recently decided commands, from the node that has decided the most. That includes nodes
   * that have since gone.
   */
  decided(): readonly string[] {
    const told = [...this.#newest.values()].filter(({ decided }) => decided.length > 0);
    return told.toSorted((one, other) => decidedBy(other) - decidedBy(one))[0]?.decided ?? [];
  }

  /** The highest commit index in any node's latest report. */
  get committed(): number {
    return Math.max(0, ...[...this.#newest.values()].map(({ observation }) => observation.commitIndex));
  }

  /** Returns each node's latest summary. */
  nodes(): { readonly [node: string]: NodeSummary } {
    return Object.fromEntries(this.#newest);
  }

  /**
   * Returns the membership reported in the newest epoch, or `initial` if the protocol does not report one.
   */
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

  /**
   * Returns the node with the most up-to-date log (Raft §5.4.1), or null if none of these nodes has reported
   * its log.
   */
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

/** Returns the number of entries that a node has committed, or of broadcasts that it has delivered. */
function decidedBy({ observation: { commitIndex, detail } }: NodeSummary): number {
  return commitIndex + Number(detail['delivered'] ?? 0);
}
