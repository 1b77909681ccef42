import { assert, nextBoolean, nextInt, pickRandom, shuffled } from '@quorate/protocols/core';
import { type Cluster, Peers } from './adversary.js';
import type { PrePrepare, ViewChange } from './formats.js';

/** How far a sequence number has got at the subject. A `committed` number waits for an earlier one. */
const phases = ['unknown', 'pre-prepared', 'prepared', 'committed', 'executed'] as const;
type Phase = (typeof phases)[number];

/** Every possible combination of a number's phase and position, and of whether the subject has left its view. */
export const historyCases = [true, false]
  .flatMap((hasMoved) =>
    (['first', 'middle', 'last'] as const).flatMap((position) =>
      phases.map((phase) => ({ phase, position, hasMoved })),
    ),
  )
  .filter(({ phase, position }) => phase !== 'committed' || position !== 'first');

/**
 * Takes the subject through part of a view, and creates a valid view change that follows it. The run's case determines
 * the phase and position of one number, the target. Everything else is random.
 */
export class History {
  readonly peers: Peers;
  readonly oldView: number;
  readonly newView: number;
  /** Whether a script should move the subject to the new view before it sends invalid messages. */
  readonly hasMoved: boolean;
  readonly targetSeq: number;
  readonly targetPhase: Phase;
  /** The old view's pre-prepares. The last one is not part of the view change. */
  readonly proposed: PrePrepare[] = [];
  /** Just enough messages of peers for a `NewView`. A new primary adds its own. */
  readonly viewChanges: ViewChange[];
  /** The last view with certificates. The subject has missed it, unless it is the old view. */
  private readonly lastView: number;

  constructor(cluster: Cluster, role: 'primary' | 'backup') {
    const { random, nodes, recorder } = cluster;
    const selected = historyCases[recorder.spec.seed % historyCases.length];
    assert(selected !== undefined, 'every seed selects a case');
    this.oldView = pickRandom(random, [0, 0, 1, nodes.length]);
    this.lastView = this.oldView + nextInt(random, 0, 1);
    this.newView = this.lastView + 1;
    this.targetPhase = selected.phase;
    this.hasMoved = selected.hasMoved;
    const peers = new Peers(cluster, nodes[(this.newView + Number(role === 'backup')) % nodes.length]);
    this.peers = peers;
    const length = nextInt(random, 3, 4);
    this.targetSeq = { first: 1, middle: nextInt(random, 2, length - 1), last: length }[selected.position];
    if (this.oldView > 0) peers.expectReaction([peers.quorumNewView(this.oldView)]);
    const certified = Array.from({ length }, (_, i) => {
      const phase = this.samplePhase(i + 1);
      return this.sampleCertified(this.propose(phase), phase, i + 1 === length);
    });
    this.propose(pickRandom(random, ['unknown', 'pre-prepared', 'prepared']));
    peers.expectReaction();
    this.viewChanges = this.distribute(certified, peers.quorum - Number(role === 'primary'));
  }

  /** Returns what a false certificate may claim for the target: the old view's request, or a conflicting one. */
  listClaims(): PrePrepare[] {
    const { peers, lastView, targetSeq } = this;
    return this.proposed
      .filter(({ seq }) => seq === targetSeq)
      .flatMap((old) => [
        old,
        peers.prePrepare(lastView, targetSeq, old.request),
        peers.prePrepare(lastView, targetSeq),
        peers.prePrepare(lastView, targetSeq, null),
      ]);
  }

  private samplePhase(seq: number): Phase {
    const { targetSeq, targetPhase, peers } = this;
    if (seq === targetSeq || (seq < targetSeq && targetPhase === 'executed')) return targetPhase;
    const isGap = seq === targetSeq - 1 && targetPhase === 'committed';
    return pickRandom(peers.random, isGap ? phases.filter((phase) => !isCommitted(phase)) : phases);
  }

  /** Takes the next number to a phase, and leaves it one vote short of the next. */
  private propose(phase: Phase): PrePrepare {
    const { peers, proposed } = this;
    const request = nextBoolean(peers.random, 0.15) ? null : peers.request();
    const prePrepare = peers.prePrepare(this.oldView, proposed.length + 1, request);
    proposed.push(prePrepare);
    if (request !== null && nextBoolean(peers.random, 0.5)) peers.deliver([request]);
    const messages = peers
      .listPhases(prePrepare)
      .filter(({ type }) => phase !== 'pre-prepared' || type !== 'Commit');
    if (phase !== 'unknown') peers.deliver(isCommitted(phase) ? messages : messages.slice(0, -1));
    return prePrepare;
  }

  /** Returns what up to two peers have prepared for a number. A committed request always has the highest view. */
  private sampleCertified(old: PrePrepare, phase: Phase, isLast: boolean): PrePrepare[] {
    const { peers, oldView, lastView } = this;
    const choices = [[old], [old, old]];
    if (oldView > 0 && peers.primaryOf(0) !== peers.subject)
      choices.push([old, peers.prePrepare(0, old.seq)]);
    if (!isCommitted(phase) && !isLast) choices.push([]);
    if (lastView > oldView) {
      const later = peers.prePrepare(lastView, old.seq, isCommitted(phase) ? old.request : peers.request());
      choices.push([later], [later, old]);
    }
    return pickRandom(peers.random, choices);
  }

  /** Gives each number's certificates to different peers. */
  private distribute(certified: readonly PrePrepare[][], count: number): ViewChange[] {
    const { peers } = this;
    const empty = peers.listViewChanges(this.newView, count);
    const byPeer = certified.map((prePrepares) =>
      shuffled(
        peers.random,
        empty.map((_, i) => prePrepares.slice(i, i + 1)),
      ),
    );
    return empty.map((viewChange, i) =>
      peers.alter(viewChange, {
        prepared: byPeer.flatMap((each) => each[i] ?? []).map((each) => peers.certify(each)),
      }),
    );
  }
}

function isCommitted(phase: Phase): boolean {
  return phase === 'committed' || phase === 'executed';
}
