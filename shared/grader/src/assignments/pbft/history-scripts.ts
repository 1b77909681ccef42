/* Tests that a replica makes every check, whatever it has already accepted, prepared or executed. */

import { nextBoolean, nextInt, pickRandom, shuffled } from '@quorate/protocols/core';
import type { Cluster, Peers } from './adversary.js';
import { History } from './history.js';
import {
  listImitations,
  listInvalidNewViews,
  listInvalidProposals,
  listInvalidViewChanges,
} from './invalid-messages.js';
import { withholdLastVotes } from './normal-case-scripts.js';

export function runBackupHistory(cluster: Cluster): void {
  const history = new History(cluster, 'backup');
  const { peers, newView: view, viewChanges } = history;
  const { random, log, f, quorum } = peers;
  if (history.hasMoved) peers.expectReaction(viewChanges.slice(0, pickRandom(random, [f + 1, quorum])));
  // The subject votes for this as soon as it enters the view, even if the NewView is empty.
  peers.deliver([peers.prePrepare(view, history.proposed.length + 1)]);
  peers.inject(
    listInvalidNewViews(peers, peers.newView(view, viewChanges), history.listClaims(), history.proposed),
  );
  peers.pause();
  const own = log.listOwnMessages('ViewChange', view).slice(0, nextInt(random, 0, 1));
  peers.expectReaction([peers.newView(view, shuffled(random, [...viewChanges, ...own]))]);
}

export function runPrimaryHistory(cluster: Cluster): void {
  const history = new History(cluster, 'primary');
  const { peers, newView: view, viewChanges } = history;
  const { random } = peers;
  const faulty = peers.pickNonSigner(viewChanges);
  // Where the subject's history cannot hide a defect, a long list of valid certificates may.
  const padding = Array.from(
    { length: history.targetPhase === 'unknown' && history.hasMoved ? 10 : 0 },
    (_, i) => peers.certify(peers.prePrepare(history.oldView, history.proposed.length + 1 + i)),
  );
  const spare = peers.viewChange(faulty, view, [...pickRandom(random, viewChanges).prepared, ...padding]);
  const counted = viewChanges.slice(1);
  // A valid message must not exempt its signer's later ones from any check.
  if (view > 1 && nextBoolean(random, 0.5)) peers.deliver([peers.viewChange(faulty, history.oldView)]);
  if (history.hasMoved) peers.expectReaction(counted);
  peers.inject(
    listInvalidViewChanges(peers, [spare], history.listClaims()).map(({ invalid }) => invalid),
    faulty,
  );
  if (!history.hasMoved) peers.expectReaction(counted);
  if (nextBoolean(random, 0.25))
    peers.inject(
      listInvalidViewChanges(peers, counted.slice(0, 1), history.listClaims()).map(({ invalid }) => invalid),
    );
  peers.pause();
  peers.expectReaction(viewChanges.slice(0, 1));
}

/** Repeats the checks of the normal case after a view change, for an inherited number and for a new one. */
export function runLaterView(cluster: Cluster): void {
  const role = nextBoolean(cluster.random, 0.3) ? 'primary' : 'backup';
  const history = new History(cluster, role);
  const { peers, oldView, newView: view, viewChanges, proposed, targetSeq } = history;
  const { log } = peers;
  const late = [...proposed, peers.prePrepare(oldView, proposed.length + 1)].flatMap((each) =>
    peers.listPhases(each).filter(({ type }) => type !== 'Commit'),
  );
  if (history.hasMoved || role === 'primary') {
    peers.expectReaction(viewChanges);
    peers.inject([...late, peers.forge(peers.request())]);
  }
  if (role === 'backup') peers.inject([peers.prePrepare(view, targetSeq)]);
  const newView = log.listOwn('NewView', view)[0]?.message ?? peers.newView(view, viewChanges);
  const inherited = newView.prePrepares;
  peers.inject(inherited.flatMap((each) => peers.listPhases(each)).map((each) => peers.forge(each)));
  // An early execution shows only if the earlier numbers are executed, but a committed target must stay behind its gap.
  const earlier = history.targetPhase === 'committed' ? [] : inherited.slice(0, targetSeq - 1);
  for (const target of inherited.slice(targetSeq - 1, targetSeq))
    withholdLastVotes(peers, target, true, [newView, ...earlier.flatMap((each) => peers.listPhases(each))]);
  peers.inject(late);
  peers.expectReaction(inherited.slice(earlier.length).flatMap((each) => peers.listPhases(each)));
  if (role === 'backup') {
    proposeNext(history, inherited.length + 1);
    repeatNewViews(peers, [oldView, view], targetSeq);
  }
  // The subject's next ViewChange must have this view's certificates.
  peers.expectReaction(peers.listViewChanges(peers.findView(view, 'backup'), peers.f + 1));
}

/** Proposes a new request, or one from the old view, after every invalid version of the proposal. */
function proposeNext({ peers, newView, proposed }: History, seq: number): void {
  const { random } = peers;
  const waiting = peers.request();
  peers.deliver([waiting]);
  const candidates = [waiting, pickRandom(random, proposed).request, null].map((request) =>
    peers.prePrepare(newView, seq, request),
  );
  peers.inject(
    candidates.flatMap((each) => [...listImitations(peers, each), ...listInvalidProposals(peers, each)]),
  );
  withholdLastVotes(peers, pickRandom(random, candidates), true);
}

/** A further `NewView` for a view that the subject has entered must not free a sequence number. */
function repeatNewViews(peers: Peers, views: readonly number[], seq: number): void {
  for (const view of views.filter((each) => each > 0)) {
    peers.inject([peers.quorumNewView(view)]);
    peers.inject([peers.prePrepare(view, seq)]);
  }
}
