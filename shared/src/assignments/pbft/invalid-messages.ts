/* Each message here fails a single check where possible, so that a program that omits that check accepts it. */
import { nextInt, pickRandom } from '../../core/index.js';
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
  const signer = pickRandom(adversary.random, adversary.listBackups(prePrepare.view));
  return [adversary.forge(prePrepare), adversary.alter(prePrepare, { signer })];
}

/** Returns pre-prepares that the primary has signed, but whose content is invalid. */
export function listInvalidProposals(adversary: Adversary, prePrepare: PrePrepare): PrePrepare[] {
  const { view, seq } = prePrepare;
  const request = prePrepare.request ?? adversary.request();
  return [
    adversary.alter(prePrepare, { request: adversary.request() }),
    adversary.alter(prePrepare, { request: null, digest: adversary.signatures.digest(request) }),
    adversary.alter(prePrepare, { digest: adversary.signatures.digest(adversary.request()) }),
    adversary.prePrepare(view, seq, adversary.forge(request)),
    adversary.prePrepare(view, seq, { ...request, operation: 'forged' }),
    adversary.alter(prePrepare, { seq: 0 }),
    adversary.alter(prePrepare, { seq: highWatermark + 1 }),
  ];
}

function listInvalidCertificates(peers: Peers, prePrepare: PrePrepare, newView: number): Certificate[] {
  const { random, quorum } = peers;
  const prepares = peers.certify(prePrepare).prepares.slice(0, quorum - 1);
  const vote = pickRandom(random, prepares);
  const others = prepares.filter((other) => other !== vote);
  const substitutes = [
    ...listFalseVotes(peers, vote).filter((other) => other.type === 'Prepare'),
    peers.alter(vote, { signer: prePrepare.signer }),
    { ...vote, signer: peers.subject },
    pickRandom(random, others),
  ];
  const tooLate = [newView - 1, newView].map((view) =>
    peers.prePrepare(peers.findView(view, 'backup'), prePrepare.seq),
  );
  const { view, seq } = prePrepare;
  return [
    { prePrepare, prepares: [] },
    { prePrepare, prepares: others },
    { prePrepare: peers.prePrepare(view, seq), prepares },
    { prePrepare: peers.prePrepare(view, seq, null), prepares: [] },
    ...substitutes.map((substitute) => ({
      prePrepare,
      prepares: prepares.with(prepares.indexOf(vote), substitute),
    })),
    ...[...listImitations(peers, prePrepare), ...listInvalidProposals(peers, prePrepare), ...tooLate].map(
      (each) => peers.certify(each),
    ),
  ];
}

/** Returns invalid versions of a `ViewChange`. Most have an invalid certificate that resembles one for `claimed`. */
export function listInvalidViewChanges(
  peers: Peers,
  viewChange: ViewChange,
  claimed: PrePrepare,
): ViewChange[] {
  const kept = viewChange.prepared.filter(({ prePrepare }) => prePrepare.seq !== claimed.seq);
  return [
    peers.forge(viewChange),
    { ...viewChange, prepared: viewChange.prepared.length > 0 ? [] : [peers.certify(claimed)] },
    { ...viewChange, signer: peers.subject },
    ...listInvalidCertificates(peers, claimed, viewChange.view).map((certificate) =>
      peers.alter(viewChange, {
        prepared: kept.toSpliced(nextInt(peers.random, 0, kept.length), 0, certificate),
      }),
    ),
  ];
}

/** Returns invalid versions of a `NewView` that has exactly a quorum of `ViewChange` messages. */
export function listInvalidNewViews(peers: Peers, newView: NewView, claimed: PrePrepare): NewView[] {
  const { view, viewChanges, prePrepares } = newView;
  const replaced = pickRandom(peers.random, viewChanges);
  const others = viewChanges.filter((other) => other !== replaced);
  const repeated = pickRandom(peers.random, others);
  const substitutes = [
    ...listInvalidViewChanges(peers, replaced, claimed),
    peers.viewChange(replaced.signer, view - 1),
    peers.alter(replaced, { view: view + 1 }),
    repeated,
    peers.alter(replaced, { signer: repeated.signer }),
  ];
  const signer = pickRandom(peers.random, peers.listBackups(view));
  return [
    peers.forge(newView),
    peers.alter(newView, { signer }),
    peers.alter(newView, { signer, prePrepares: prePrepares.map((each) => peers.alter(each, { signer })) }),
    peers.newView(view, []),
    peers.newView(view, others),
    peers.newView(
      view,
      viewChanges.map((each) => peers.alter(each, { view: view + 1 })),
    ),
    ...substitutes.map((each) => peers.newView(view, viewChanges.with(viewChanges.indexOf(replaced), each))),
    ...listWrongSelections(peers, newView).map((wrong) => peers.alter(newView, { prePrepares: wrong })),
  ];
}

function listWrongSelections(peers: Peers, { view, viewChanges, prePrepares }: NewView): PrePrepare[][] {
  const certified = viewChanges.flatMap(({ prepared }) => prepared.map(({ prePrepare }) => prePrepare));
  const wrongRequests = prePrepares.slice(-3).flatMap(({ seq, digest }) => {
    const rivals = certified.filter((other) => other.seq === seq).map(({ request }) => request);
    return [...new Set([null, peers.request(), ...rivals])]
      .map((request) => peers.prePrepare(view, seq, request))
      .filter((wrong) => wrong.digest !== digest);
  });
  const entry = pickRandom(peers.random, prePrepares);
  const invalidEntries = [
    ...listImitations(peers, entry),
    peers.alter(entry, { request: peers.request() }),
    peers.alter(entry, { digest: peers.signatures.digest(entry) }),
    peers.alter(entry, { view: view + peers.nodes.length }),
    peers.alter(entry, { seq: prePrepares.length + 1 }),
    pickRandom(
      peers.random,
      prePrepares.filter((other) => other !== entry),
    ),
  ];
  return [
    [],
    prePrepares.slice(1),
    prePrepares.slice(0, -1),
    prePrepares.filter(({ request }) => request !== null),
    [...prePrepares, peers.prePrepare(view, prePrepares.length + 1)],
    [...prePrepares, peers.prePrepare(view, prePrepares.length + 1, null)],
    ...wrongRequests.map((wrong) => prePrepares.with(wrong.seq - 1, wrong)),
    ...invalidEntries.map((wrong) => prePrepares.with(entry.seq - 1, wrong)),
  ];
}
