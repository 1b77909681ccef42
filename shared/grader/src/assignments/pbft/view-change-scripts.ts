/* Tests of what one replica carries from view to view, against scripted peers. */

import { nextBoolean, nextInt, pickRandom, shuffled } from '@quorate/protocols/core';
import { type Cluster, Peers } from './adversary.js';
import {
  type Certificate,
  highWatermark,
  type Message,
  type PrePrepare,
  type ViewChange,
} from './formats.js';
import {
  listImitations,
  listInvalidNewViews,
  listInvalidProposals,
  listInvalidViewChanges,
} from './invalid-messages.js';
import { withholdLastVotes } from './normal-case-scripts.js';

/**
 * Creates a view change after views that the subject has missed. Of the last three sequence numbers, one has no
 * certificate and one has conflicting certificates. Only one replica has the winning certificate.
 */
function createContest(peers: Peers, role: 'primary' | 'backup') {
  const { random, quorum } = peers;
  // Numbers on both sides of 10 expose a comparison of strings.
  const oldView = peers.findView(pickRandom(random, [-1, 7]), 'backup');
  const laterView = peers.findView(oldView > 7 ? 9 : oldView, 'backup');
  const view = peers.findView(laterView, role);
  const lastSeq = pickRandom(random, [3, 3, 10]);
  const [seq = 0, otherSeq = 0] = shuffled(random, [lastSeq - nextInt(random, 1, 2), lastSeq]);
  const loser = peers.prePrepare(oldView, seq);
  const winner = peers.prePrepare(laterView, seq, nextBoolean(random, 0.3) ? null : peers.request());
  const other = peers.prePrepare(
    oldView,
    otherSeq,
    winner.request !== null && nextBoolean(random, 0.3) ? winner.request : peers.request(),
  );
  const count = role === 'primary' ? quorum - 1 : quorum;
  const holder = nextInt(random, 0, count - 1);
  const viewChanges = peers.listViewChanges(view, count).map((viewChange, i) => {
    const prepared = [...[winner, loser, loser].slice(i, i + 1), ...(i === holder ? [other] : [])];
    return peers.alter(viewChange, {
      prepared: shuffled(random, prepared).map((each) => peers.certify(each)),
    });
  });
  const requests = [loser, winner, other].flatMap(({ request }) => request ?? []);
  return {
    view,
    viewChanges: shuffled(random, viewChanges),
    claimed: pickRandom(random, [winner, loser, other]),
    requests,
  };
}

export function runNewPrimary(cluster: Cluster): void {
  const peers = new Peers(cluster, nextBoolean(cluster.random, 0.5) ? 'n1' : undefined);
  const { random, log } = peers;
  const { view, viewChanges, claimed, requests } = createContest(peers, 'primary');
  const faulty = peers.pickNonSigner(viewChanges);
  const spare = peers.viewChange(faulty, view, pickRandom(random, viewChanges).prepared);
  const counted = viewChanges.slice(1);
  // The numbers that were used in view 0 but never prepared must not affect the new view.
  const abandoned = peers.subject === 'n1' ? [peers.request(), peers.request()] : [peers.prePrepare(0, 12)];
  peers.expectReaction([...abandoned, ...requests]);
  peers.expectReaction(counted);
  peers.inject(
    [
      ...listInvalidViewChanges(peers, [spare], [claimed]).map(({ invalid }) => invalid),
      ...counted,
      ...viewChanges.map((each) => peers.forge(each)),
    ],
    faulty,
  );
  peers.inject(counted);
  for (const other of [view - 1, view + 1])
    if (nextBoolean(random, 0.55)) peers.inject([peers.viewChange(faulty, other)]);
  peers.deliver([peers.request()]);
  peers.pause();
  peers.expectReaction(viewChanges.slice(0, 1));
  peers.inject([spare, ...viewChanges, ...requests, ...log.listOwnMessages('NewView')]);
  peers.expectReaction([peers.request()]);
  peers.expectReaction(log.listOwn('PrePrepare', view).flatMap(({ message }) => peers.listPhases(message)));
}

export function runNewView(cluster: Cluster): void {
  const peers = new Peers(cluster, pickRandom(cluster.random, cluster.nodes));
  const { random } = peers;
  const { view, viewChanges, claimed } = createContest(peers, 'backup');
  const newView = peers.newView(view, viewChanges);
  const next = peers.prePrepare(view, newView.prePrepares.length + 1);
  const rivals = newView.prePrepares.slice(-3).map(({ seq }) => peers.prePrepare(view, seq));
  if (nextBoolean(random, 0.6)) peers.expectReaction(viewChanges);
  peers.inject([...rivals, ...listImitations(peers, next), ...listInvalidProposals(peers, next)]);
  // The subject votes for this as soon as it enters the view, which shows if it accepts an invalid NewView.
  peers.deliver([next]);
  peers.inject(listInvalidNewViews(peers, newView, [claimed]));
  peers.inject([peers.newView(peers.findView(view, 'backup'), [])]);
  peers.pause();
  peers.expectReaction([newView]);
  const votes = shuffled(
    random,
    [...newView.prePrepares, next].flatMap((each) => peers.listPhases(each).slice(1)),
  );
  peers.deliver(votes.splice(0, votes.length / 2));
  const emptyViews = [view, claimed.view].filter((each) => each > 0).map((each) => peers.quorumNewView(each));
  peers.inject([newView, ...emptyViews]);
  peers.inject([...rivals, peers.prePrepare(view, next.seq), peers.prePrepare(claimed.view, next.seq + 1)]);
  peers.expectReaction(votes);
}

/** Takes the subject through a random series of views, in which each request reaches a random phase. */
export function runManyViews(cluster: Cluster): void {
  const walk = new ViewWalk(new Peers(cluster, pickRandom(cluster.random, cluster.nodes)));
  for (let i = 0; i < 4; i++) {
    walk.runView();
    walk.changeView();
  }
  walk.finishView();
}

class ViewWalk {
  private view = 0;
  /** The current view's pre-prepares, if the subject is a backup. */
  private proposed: PrePrepare[] = [];
  /** The certificate of each number that has got as far as commits. Every later view change includes it. */
  private readonly locked = new Map<number, Certificate>();
  /** Other certificates, which a view change may miss. */
  private readonly loose = new Map<number, Certificate>();
  /** Messages of earlier views that are still in flight. */
  private delayed: Message[] = [];
  private remainingRequests = 4;

  constructor(private readonly peers: Peers) {}

  runView(): void {
    const { peers } = this;
    const { random } = peers;
    for (let i = Math.min(nextInt(random, 1, 2), this.remainingRequests); i > 0; i--) this.addRequest();
    for (const prePrepare of this.listPrePrepares()) {
      const phase = pickRandom(random, [
        'proposed',
        'proposed',
        'prepared',
        'prepared',
        'committing',
        'committed',
      ]);
      const hasCommits = phase === 'committing' || phase === 'committed';
      const messages = peers.listPhases(prePrepare).filter(({ type }) => hasCommits || type !== 'Commit');
      if (phase === 'proposed' || phase === 'committing')
        this.delayed.push(...messages.splice(pickRandom(random, [0, -1, -1])));
      // A certificate must not include a faulty replica's vote for something else.
      const faulty = peers
        .listBackups(this.view)
        .filter((node) => messages.every(({ signer }) => signer !== node))
        .slice(0, 1);
      peers.inject(faulty.map((signer) => peers.vote('Prepare', signer, { ...prePrepare, digest: '' })));
      if (!this.isPrimary) peers.inject([peers.vote('Prepare', prePrepare.signer, prePrepare)]);
      peers.deliver(shuffled(random, messages));
      (hasCommits ? this.locked : this.loose).set(prePrepare.seq, peers.certify(prePrepare));
    }
    peers.expectReaction();
  }

  changeView(): void {
    const { peers } = this;
    const { random, log, quorum } = peers;
    const current = Math.max(this.view, log.view);
    this.view = nextBoolean(random, 0.25)
      ? peers.findView(current, 'primary')
      : current + nextInt(random, 1, 2);
    const viewChanges = this.listViewChanges(this.isPrimary ? quorum - 1 : quorum);
    if (this.isPrimary || nextBoolean(random, 0.7)) {
      peers.expectReaction(viewChanges.slice(0, peers.f + 1));
      this.deliverDelayed();
      peers.expectReaction(viewChanges.slice(peers.f + 1));
    }
    if (!this.isPrimary) this.sendNewView(viewChanges);
    this.deliverDelayed();
  }

  finishView(): void {
    const { peers } = this;
    this.addRequest();
    const prePrepares = this.listPrePrepares();
    const next = prePrepares.find(({ seq }) => seq > peers.log.lastExecuted);
    if (next !== undefined) withholdLastVotes(peers, next, true);
    peers.expectReaction(prePrepares.flatMap((each) => peers.listPhases(each)));
  }

  private get isPrimary(): boolean {
    return this.peers.primaryOf(this.view) === this.peers.subject;
  }

  private listPrePrepares(): PrePrepare[] {
    return this.isPrimary ? this.peers.log.listOwnMessages('PrePrepare', this.view) : this.proposed;
  }

  private addRequest(): void {
    const { peers, proposed } = this;
    const request = peers.request();
    this.remainingRequests -= 1;
    peers.expectReaction([request]);
    const repeated = nextBoolean(peers.random, 0.25) ? proposed[0]?.request : null;
    if (!this.isPrimary) proposed.push(peers.prePrepare(this.view, proposed.length + 1, repeated ?? request));
  }

  private listViewChanges(count: number): ViewChange[] {
    const { peers } = this;
    const known = [
      [...this.locked.values()],
      [...this.loose.values()].filter(() => nextBoolean(peers.random, 0.4)),
    ];
    return shuffled(
      peers.random,
      peers
        .listViewChanges(this.view, count)
        .map((each, i) => peers.alter(each, { prepared: known[i] ?? [] })),
    );
  }

  private sendNewView(viewChanges: ViewChange[]): void {
    const { peers, view } = this;
    const own = peers.log.listOwnMessages('ViewChange', view).slice(0, nextInt(peers.random, 0, 1));
    const newView = peers.newView(view, [...viewChanges, ...own]);
    this.proposed = [...newView.prePrepares];
    // Other replicas receive it first, and their votes overtake it.
    for (const prePrepare of this.proposed.filter(() => nextBoolean(peers.random, 0.2))) {
      peers.deliver(peers.listPhases(prePrepare).slice(1));
      this.locked.set(prePrepare.seq, peers.certify(prePrepare));
    }
    peers.expectReaction([newView]);
    this.delayed.push(newView, ...viewChanges);
  }

  private deliverDelayed(): void {
    this.delayed = shuffled(this.peers.random, this.delayed);
    this.peers.inject(this.delayed.splice(this.delayed.length / 2));
  }
}

/** A replica that has moved on must ignore the view that it left, and keep messages for views further ahead. */
export function runOvertakenViews(cluster: Cluster): void {
  const peers = new Peers(cluster);
  const { random, f } = peers;
  const skipped = peers.findView(0, 'backup');
  const middle = peers.findView(skipped, 'backup');
  const last = peers.findView(middle, 'backup');
  peers.deliver(shuffled(random, peers.listPhases(peers.prePrepare(last, 1))));
  const early = peers.prePrepare(middle, 1);
  // It stays one vote short, unless the subject checks early votes against the wrong view's primary.
  peers.deliver([early, ...peers.listVotes('Prepare', early).slice(1)]);
  peers.inject([peers.vote('Prepare', early.signer, early)]);
  peers.expectReaction(peers.listViewChanges(middle, f + 1));
  peers.inject([peers.quorumNewView(skipped)]);
  peers.inject([peers.prePrepare(skipped, 1), peers.prePrepare(0, 1)]);
  peers.expectReaction([peers.quorumNewView(middle)]);
  peers.expectReaction([peers.quorumNewView(last)]);
}

/** Uses pairs of view and number that an ambiguous key confuses, such as (1, 11) and (11, 1). */
export function runLargeNumbers(cluster: Cluster): void {
  // n3 is a backup in views 1 and 11 with every cluster size.
  const peers = new Peers(cluster, 'n3');
  const numbers = [1, 2, 10, 11, 12, 21, highWatermark];
  let proposed: PrePrepare[] = [];
  for (const view of [0, ...numbers].filter((each) => peers.primaryOf(each) !== peers.subject)) {
    if (view > 0) peers.expectReaction([peers.quorumNewView(view)]);
    proposed = numbers.map((seq) => peers.prePrepare(view, seq));
    peers.expectReaction(proposed);
  }

  // Neither the executed requests nor the certificates may be limited to recent numbers.
  const view = peers.log.expectedView;
  const unused = Array.from({ length: 20 }, (_, i) => i + 1).filter((seq) => !numbers.includes(seq));
  proposed.push(
    ...unused.map((seq) => peers.prePrepare(view, seq)),
    peers.prePrepare(view, 22, proposed[0]?.request),
  );
  peers.expectReaction(proposed.flatMap((each) => peers.listPhases(each)));
  peers.expectReaction(peers.listViewChanges(peers.findView(view, 'backup'), peers.f + 1));
}
