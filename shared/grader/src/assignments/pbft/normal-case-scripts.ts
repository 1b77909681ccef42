/* Tests of one replica against scripted peers, for stages 1 and 2. */

import { nextBoolean, pickRandom, shuffled } from '@quorate/protocols/core';
import { awkwardTexts } from '../common/workload.js';
import { type Cluster, Peers } from './adversary.js';
import { highWatermark, type Message, type PrePrepare, type Request, type VoteType } from './formats.js';
import { listFalseVotes, listImitations, listInvalidProposals } from './invalid-messages.js';

/** Returns different requests that have the same id, the same operation or the same signer. */
function listSimilarRequests(peers: Peers): Request[] {
  const request = peers.request();
  const signer = pickRandom(
    peers.random,
    peers.played.filter((node) => node !== request.signer),
  );
  const changes = [{}, { signer }, { id: `${request.id}0` }, { operation: `${request.operation}!` }];
  return changes.map((change) => peers.alter(request, change));
}

/** Returns pre-prepares of view 0 for these requests. If the subject is the primary, it creates them. */
function propose(peers: Peers, requests: readonly Request[]): PrePrepare[] {
  if (peers.subject !== peers.primaryOf(0))
    return requests.map((request, i) => peers.prePrepare(0, i + 1, request));
  peers.expectReaction(requests);
  return peers.log.listOwnMessages('PrePrepare', 0);
}

export function runRequests(cluster: Cluster): void {
  const peers = new Peers(cluster, 'n1');
  const requests = listSimilarRequests(peers);
  peers.inject(requests.flatMap((request) => [peers.forge(request), { ...request, signer: peers.subject }]));
  cluster.request(peers.subject, { type: 'submit', operation: '' });
  const prePrepares = propose(peers, requests);
  peers.inject([
    ...requests,
    ...prePrepares,
    ...requests.map((request) => ({ ...request, operation: 'forged' })),
  ]);
  peers.expectReaction(prePrepares.flatMap((prePrepare) => peers.listPhases(prePrepare)));
  peers.inject(requests);
  peers.expectReaction(Array.from({ length: highWatermark }, () => peers.request()));
  peers.pause();
}

/**
 * Leaves the subject one vote short in each phase, and sends every kind of vote that must not count before the
 * missing one. The false votes may also arrive before the pre-prepare and the `preceding` messages.
 * A faulty primary equivocates in each phase.
 */
export function withholdLastVotes(
  peers: Peers,
  prePrepare: PrePrepare,
  isPrimaryFaulty: boolean,
  preceding: readonly Message[] = [],
): void {
  const { random, log, subject } = peers;
  const { view, seq, signer: primary } = prePrepare;
  const plan = (type: VoteType) => {
    const votes = peers.listVotes(type, prePrepare);
    const voters = type === 'Prepare' ? peers.listBackups(view) : peers.played;
    const faulty = peers.pickNonSigner(votes, voters);
    const counted = votes.slice(1);
    const sendFalseVotes = () => {
      const vote = peers.vote(type, faulty, prePrepare);
      peers.inject(listFalseVotes(peers, vote));
      peers.deliver(counted);
      peers.inject(counted);
      const forged = votes.flatMap((each) => [peers.forge(each), { ...each, digest: '' }]);
      const copied = counted.map((each) => ({ ...each, signer: faulty }));
      peers.inject([...counted, ...forged, ...copied], faulty);
      if (type === 'Prepare' && isPrimaryFaulty && primary !== subject)
        peers.inject([peers.vote(type, primary, prePrepare)]);
    };
    return { type, faulty, sendFalseVotes, last: votes.slice(0, 1), isEarly: nextBoolean(random, 0.4) };
  };
  const sendRivals = () => {
    if (isPrimaryFaulty && primary !== subject)
      peers.inject([peers.prePrepare(view, seq), peers.prePrepare(view, seq, null)]);
  };
  const phases = [plan('Prepare'), plan('Commit')];
  for (const { isEarly, sendFalseVotes } of phases) if (isEarly) sendFalseVotes();
  peers.expectReaction([...preceding, prePrepare, prePrepare]);
  for (const { type, faulty, isEarly, sendFalseVotes, last } of phases) {
    if (!isEarly) sendFalseVotes();
    peers.inject(log.listOwnMessages(type, view, seq), faulty);
    sendRivals();
    peers.pause();
    peers.expectReaction(last);
  }
  sendRivals();
}

export function runVotes(cluster: Cluster): void {
  const peers = new Peers(cluster, nextBoolean(cluster.random, 0.4) ? 'n1' : undefined);
  const imitation = peers.prePrepare(0, 1);
  const view = peers.findView(0, 'backup');
  peers.inject([pickRandom(peers.random, listImitations(peers, imitation)), peers.prePrepare(view, 1)]);
  for (const prePrepare of propose(peers, [peers.request()])) withholdLastVotes(peers, prePrepare, false);
}

export function runReordering(cluster: Cluster): void {
  const { random, nodes } = cluster;
  const peers = new Peers(cluster, pickRandom(random, nodes));
  const requests = ['', ...shuffled(random, awkwardTexts).slice(0, 11)].map((operation) =>
    peers.alter(peers.request(), { operation }),
  );
  const messages = propose(peers, shuffled(random, requests)).flatMap((prePrepare) => {
    // More votes than necessary can take a count past its threshold before the pre-prepare arrives.
    const spare = nextBoolean(random, 0.3) ? peers.listPhases(prePrepare) : [];
    return [...peers.listPhases(prePrepare), ...spare];
  });
  peers.expectReaction(shuffled(random, messages));
  if (peers.subject === peers.primaryOf(0)) return;
  const last = peers.prePrepare(0, requests.length + 1);
  peers.deliver(peers.played.map((signer) => peers.vote('Commit', signer, last)));
  peers.deliver(peers.listBackups(0).map((signer) => peers.vote('Prepare', signer, last)));
  peers.expectReaction([last]);
}

export function runPrePrepares(cluster: Cluster): void {
  const peers = new Peers(cluster);
  const request = peers.request();
  const [first, rival] = [peers.prePrepare(0, 1, request), peers.prePrepare(0, 1)];
  if (nextBoolean(peers.random, 0.5)) peers.deliver([request]);
  peers.inject([...listInvalidProposals(peers, first), peers.prePrepare(peers.nodes.length, 1)]);
  if (nextBoolean(peers.random, 0.5)) {
    peers.expectReaction([first]);
    peers.inject([rival]);
  }
  withholdLastVotes(peers, first, true);

  // Neither a conflicting nor an invalid proposal may replace the accepted one.
  const accepted = peers.prePrepare(0, 2);
  peers.expectReaction([accepted]);
  peers.inject([peers.prePrepare(0, 2), ...listInvalidProposals(peers, accepted)]);
  peers.expectReaction(peers.listPhases(accepted).slice(1));

  // All other backups receive a different request, and commit it.
  const [own, theirs] = [
    peers.prePrepare(0, 3, pickRandom(peers.random, [peers.request(), null])),
    peers.prePrepare(0, 3),
  ];
  peers.expectReaction([own, peers.prePrepare(0, highWatermark)]);
  peers.inject([
    theirs,
    ...peers.certify(theirs).prepares,
    ...peers.played.map((signer) => peers.vote('Commit', signer, theirs)),
  ]);
  peers.pause();
}

export function runExactlyOnce(cluster: Cluster): void {
  const peers = new Peers(cluster);
  const requests = listSimilarRequests(peers);
  const ordered = [...shuffled(peers.random, [...requests, ...requests, null]), peers.request()];
  const messages = ordered.flatMap((request, i) => peers.listPhases(peers.prePrepare(0, i + 1, request)));
  peers.expectReaction(nextBoolean(peers.random, 0.5) ? messages : shuffled(peers.random, messages));
}
