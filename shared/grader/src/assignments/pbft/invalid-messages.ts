/* Each message here fails a single check where possible, so that a program that omits that check accepts it. */

import { assert, nextInt, pickRandom, shuffled } from '@quorate/protocols/core';
import type { Adversary, Peers } from './adversary.js';
import {
  type Certificate,
  highWatermark,
  type Message,
  type NewView,
  type PrePrepare,
  type ViewChange,
  type VoteType,
} from './formats.js';

/** Returns votes that must not count as this one. */
export function listFalseVotes(adversary: Adversary, vote: Message<VoteType>): Message<VoteType>[] {
  const { view, seq, digest } = vote;
  return [
    adversary.forge(vote),
    adversary.alter(vote, { digest: adversary.signatures.digest(digest) }),
    adversary.alter(vote, { seq: seq + 20 }),
    adversary.alter(vote, { view: view + adversary.nodes.length }),
    ...(view > 0 ? [adversary.alter(vote, { view: view - 1 })] : []),
  ];
}

/** Returns the imitations of a pre-prepare that a backup can make. */
export function listImitations(adversary: Adversary, prePrepare: PrePrepare): PrePrepare[] {
  const backups = adversary.listBackups(prePrepare.view);
  // A program is most likely to mistake the previous primary for the current one.
  const signer =
    backups.find((node) => node === adversary.primaryOf(prePrepare.view - 1)) ??
    pickRandom(adversary.random, backups);
  return [adversary.forge(prePrepare), adversary.alter(prePrepare, { signer })];
}

/** Returns pre-prepares that the primary has signed, but whose content is invalid. */
export function listInvalidProposals(peers: Peers, prePrepare: PrePrepare): PrePrepare[] {
  const { view, seq } = prePrepare;
  const request = prePrepare.request ?? peers.request();
  return [
    ...listDigestMismatches(peers, prePrepare),
    peers.prePrepare(view, seq, peers.forge(request)),
    peers.prePrepare(view, seq, { ...request, operation: 'forged' }),
    ...[peers.subject, prePrepare.signer].map((signer) =>
      peers.prePrepare(view, seq, peers.forge({ ...request, signer })),
    ),
    peers.alter(prePrepare, { seq: 0 }),
    peers.alter(prePrepare, { seq: highWatermark + 1 }),
  ];
}

function listDigestMismatches(peers: Peers, prePrepare: PrePrepare): PrePrepare[] {
  const { signatures } = peers;
  return [
    peers.alter(prePrepare, { request: peers.request() }),
    peers.alter(prePrepare, {
      request: null,
      digest: signatures.digest(prePrepare.request ?? peers.request()),
    }),
    peers.alter(prePrepare, { digest: signatures.digest(peers.request()) }),
  ];
}

/** Returns certificates with one invalid vote each. Every defect appears at two positions. */
function listCertificatesWithFalseVote(peers: Peers, claims: readonly PrePrepare[]): Certificate[] {
  const { random, quorum } = peers;
  const indexes = shuffled(random, [...Array(quorum - 1).keys()]).slice(0, 2);
  return indexes.flatMap((index) => {
    const prePrepare = pickRandom(random, claims);
    const prepares = peers.certify(prePrepare).prepares.slice(0, quorum - 1);
    const substitutes = prepares
      .slice(index, index + 1)
      .flatMap((vote) => [
        ...listFalseVotes(peers, vote).filter((other) => other.type === 'Prepare'),
        peers.alter(vote, { signer: prePrepare.signer }),
        { ...vote, signer: peers.subject },
        pickRandom(random, prepares.toSpliced(index, 1)),
      ]);
    return substitutes.map((substitute) => ({ prePrepare, prepares: prepares.with(index, substitute) }));
  });
}

function listInvalidCertificates(
  peers: Peers,
  claims: readonly PrePrepare[],
  newView: number,
): Certificate[] {
  const pickClaim = () => pickRandom(peers.random, claims);
  const genuine = peers.certify(pickClaim());
  const { view, seq } = genuine.prePrepare;
  const rival = peers.prePrepare(view, seq);
  const ownView = peers.findView(-1, 'primary');
  const invalidProposals = [
    ...listImitations(peers, pickClaim()),
    ...listInvalidProposals(peers, pickClaim()),
    ...[newView - 1, newView].map((each) =>
      peers.prePrepare(peers.findView(each, 'backup'), seq, pickClaim().request),
    ),
    ...(ownView < newView ? [peers.forge(peers.prePrepare(ownView, seq))] : []),
    { ...rival, signature: genuine.prePrepare.signature },
  ];
  // These votes agree with each other, but not with the pre-prepare.
  const otherOrders = [{ seq: seq + 20 }, { view: view + peers.nodes.length }].map((change) => ({
    prePrepare: rival,
    prepares: peers.certify({ ...rival, ...change }).prepares,
  }));
  return [
    { prePrepare: pickClaim(), prepares: [] },
    { prePrepare: peers.prePrepare(view, seq, null), prepares: [] },
    ...claims.map((prePrepare) => ({
      prePrepare,
      prepares: peers.certify(prePrepare).prepares.slice(0, peers.quorum - 2),
    })),
    { prePrepare: rival, prepares: genuine.prepares },
    { prePrepare: rival, prepares: genuine.prepares.map((vote) => ({ ...vote, digest: rival.digest })) },
    ...otherOrders,
    ...listCertificatesWithFalseVote(peers, claims),
    ...invalidProposals.map((each) => peers.certify(each)),
  ];
}

/** Returns a copy of a message with other certificates, but with the original signature. */
function replaceCertificates(peers: Peers, viewChange: ViewChange, claimed: PrePrepare): ViewChange {
  return { ...viewChange, prepared: viewChange.prepared.length > 0 ? [] : [peers.certify(claimed)] };
}

/** An invalid replacement for the `ViewChange` at an index of a list. */
type Replacement = { readonly index: number; readonly invalid: ViewChange };

/** Returns invalid versions of these messages. Most have an invalid certificate for one of the claims. */
export function listInvalidViewChanges(
  peers: Peers,
  viewChanges: readonly ViewChange[],
  claims: readonly PrePrepare[],
): Replacement[] {
  const { random } = peers;
  const certificates = shuffled(random, listInvalidCertificates(peers, claims, viewChanges[0]?.view ?? 0));
  return viewChanges.flatMap((viewChange, index) => {
    const kept = viewChange.prepared.filter(({ prePrepare }) =>
      claims.every(({ seq }) => seq !== prePrepare.seq),
    );
    return [
      peers.forge(viewChange),
      replaceCertificates(peers, viewChange, pickRandom(random, claims)),
      { ...viewChange, signer: peers.subject },
      ...certificates
        .filter((_, i) => i % viewChanges.length === index)
        .map((each) =>
          peers.alter(viewChange, { prepared: kept.toSpliced(nextInt(random, 0, kept.length), 0, each) }),
        ),
    ].map((invalid) => ({ index, invalid }));
  });
}

/**
 * Returns invalid versions of a `NewView` that has exactly a quorum of the peers' `ViewChange` messages. Most defects
 * are at the sequence number of the `claims`. The subject may have accepted the `known` pre-prepares in an earlier view.
 */
export function listInvalidNewViews(
  peers: Peers,
  newView: NewView,
  claims: readonly PrePrepare[],
  known: readonly PrePrepare[] = [],
): NewView[] {
  const { view, viewChanges, prePrepares } = newView;
  const signer = pickRandom(peers.random, peers.listBackups(view));
  const claimed = pickRandom(peers.random, claims);
  const wrongQuorums = [
    ...listInvalidViewChanges(peers, viewChanges, claims).map(({ index, invalid }) =>
      viewChanges.with(index, invalid),
    ),
    ...peers.log
      .listOwn('ViewChange', view)
      .map(({ message }) => viewChanges.with(0, replaceCertificates(peers, message, claimed))),
    ...listFalseQuorums(peers, newView),
    ...listInvalidSurpluses(peers, newView, peers.prePrepare(claimed.view, prePrepares.length + 2)),
  ];
  const wrongSelections = [
    ...listWrongLengths(peers, newView, known),
    ...listWrongRequests(peers, newView, known),
    ...listInvalidEntries(peers, newView, claimed),
  ];
  return [
    peers.forge(newView),
    peers.alter(newView, { signer }),
    peers.alter(newView, { signer, prePrepares: prePrepares.map((each) => peers.alter(each, { signer })) }),
    ...wrongQuorums.map((wrong) => peers.newView(view, wrong)),
    ...wrongSelections.map((wrong) => peers.alter(newView, { prePrepares: wrong })),
  ];
}

/** Returns lists of valid messages that are not a quorum for this view. */
function listFalseQuorums(peers: Peers, { view, viewChanges }: NewView): ViewChange[][] {
  const [index, replaced] = pickRandom(peers.random, [...viewChanges.entries()]);
  const others = viewChanges.toSpliced(index, 1);
  const repeated = pickRandom(peers.random, others);
  return [
    [],
    others,
    peers.listViewChanges(view, peers.quorum - 1),
    peers.listViewChanges(view - 1, peers.quorum),
    viewChanges.map((each) => peers.alter(each, { view: view + 1 })),
    ...viewChanges.map(({ signer }, i) => viewChanges.with(i, peers.viewChange(signer, view - 1))),
    ...[
      peers.alter(replaced, { view: view + 1 }),
      repeated,
      peers.alter(replaced, { signer: repeated.signer }),
    ].map((each) => viewChanges.with(index, each)),
  ];
}

/** Returns lists with a valid quorum and one invalid message, whose claim changes the selection. */
function listInvalidSurpluses(
  peers: Peers,
  { view, viewChanges }: NewView,
  claimed: PrePrepare,
): ViewChange[][] {
  const own = peers.log.listOwnMessages('ViewChange', view).slice(0, 1);
  const valid = [...own, ...viewChanges].slice(0, peers.quorum);
  const absent = peers.pickNonSigner(valid, peers.nodes);
  const unproven = peers.viewChange(absent, view, [{ prePrepare: claimed, prepares: [] }]);
  const invalid = absent === peers.subject ? peers.forge(unproven) : unproven;
  return [
    [invalid, ...valid],
    [...valid, invalid],
  ];
}

function listWrongLengths(
  peers: Peers,
  { view, prePrepares }: NewView,
  known: readonly PrePrepare[],
): PrePrepare[][] {
  const { length } = prePrepares;
  const extraRequests = [
    null,
    peers.request(),
    ...known.filter(({ seq }) => seq > length).map(({ request }) => request),
  ];
  return [
    [],
    prePrepares.slice(1),
    prePrepares.slice(0, -1),
    prePrepares.slice(peers.log.lastExecuted),
    prePrepares.filter(({ request }) => request !== null),
    ...extraRequests.map((request) => [...prePrepares, peers.prePrepare(view, length + 1, request)]),
  ].filter((wrong) => wrong.length !== length);
}

/** Gives each number in turn the null request, a new request, and every request that has lost that number. */
function listWrongRequests(
  peers: Peers,
  { view, viewChanges, prePrepares }: NewView,
  known: readonly PrePrepare[],
): PrePrepare[][] {
  const certified = viewChanges.flatMap(({ prepared }) => prepared.map(({ prePrepare }) => prePrepare));
  return prePrepares.flatMap(({ seq, digest }) => {
    const rivals = [...certified, ...known]
      .filter((other) => other.seq === seq)
      .map(({ request }) => request);
    return [...new Set([null, peers.request(), ...rivals])]
      .map((request) => peers.prePrepare(view, seq, request))
      .filter((wrong) => wrong.digest !== digest)
      .map((wrong) => prePrepares.with(seq - 1, wrong));
  });
}

/** Returns selections whose entry for the claimed number is invalid, missing, doubled or swapped with another. */
function listInvalidEntries(
  peers: Peers,
  { view, prePrepares }: NewView,
  claimed: PrePrepare,
): PrePrepare[][] {
  const { seq } = claimed;
  const entry = prePrepares[seq - 1];
  assert(entry !== undefined, 'the selection includes the claimed number');
  const others = prePrepares.toSpliced(seq - 1, 1);
  const invalid = [
    ...listImitations(peers, entry),
    ...listDigestMismatches(peers, entry),
    peers.alter(entry, { view: view + peers.nodes.length }),
    peers.prePrepare(claimed.view, seq, entry.request),
    peers.alter(entry, { seq: prePrepares.length + 1 }),
    pickRandom(peers.random, others),
  ];
  const swapped = others
    .filter(({ digest }) => digest !== entry.digest)
    .slice(0, 1)
    .map((other) =>
      prePrepares
        .with(seq - 1, peers.alter(other, { seq }))
        .with(other.seq - 1, peers.alter(entry, { seq: other.seq })),
    );
  return [
    others,
    ...swapped,
    ...[seq - 1, seq].map((index) => prePrepares.toSpliced(index, 0, peers.prePrepare(view, seq))),
    ...invalid.map((wrong) => prePrepares.with(seq - 1, wrong)),
  ];
}
