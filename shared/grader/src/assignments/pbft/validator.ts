import { byzantineFaultsTolerated, byzantineQuorumSize } from '@quorate/protocols/core';
import { Signatures } from '../../sdk/index.js';
import {
  type Certificate,
  formatMessage,
  highWatermark,
  type Message,
  type NewView,
  type PrePrepare,
  type ViewChange,
} from './formats.js';
import type { PbftText } from './text.js';

/** The replicas of a cluster, with their thresholds and signatures. */
export class ReplicaGroup {
  readonly f: number;
  readonly quorum: number;
  readonly signatures: Signatures;

  constructor(
    readonly nodes: readonly string[],
    secret?: string,
  ) {
    this.f = byzantineFaultsTolerated(nodes.length);
    this.quorum = byzantineQuorumSize(nodes.length);
    this.signatures = new Signatures(secret);
  }

  primaryOf(view: number): string {
    return `n${(view % this.nodes.length) + 1}`;
  }
}

/** Returns the first result that is not null. */
export function findFirst<Item, Result>(
  items: Iterable<Item>,
  find: (item: Item) => Result | null,
): Result | null {
  for (const item of items) {
    const result = find(item);
    if (result !== null) return result;
  }
  return null;
}

/**
 * Returns the pre-prepares from the highest prepared view of each sequence number, starting at 1. A number has
 * conflicting ones only if more than f replicas are faulty.
 */
export function listLatestPrepared(viewChanges: readonly ViewChange[]): PrePrepare[][] {
  const all = viewChanges.flatMap(({ prepared }) => prepared.map(({ prePrepare }) => prePrepare));
  return Array.from({ length: Math.max(0, ...all.map(({ seq }) => seq)) }, (_, i) => {
    const rivals = all.filter(({ seq }) => seq === i + 1);
    return rivals.filter(({ view }) => rivals.every((rival) => rival.view <= view));
  });
}

/** Decides whether a message is valid. This does not depend on its receiver's state. */
export class Validator {
  private readonly flaws = new Map<string, string | null>();

  constructor(
    private readonly group: ReplicaGroup,
    private readonly text: PbftText['flaws'],
  ) {}

  /** Returns why a message is invalid, or null if it is valid. */
  findFlaw(message: Message): string | null {
    const json = JSON.stringify(message);
    const known = this.flaws.get(json);
    if (known !== undefined) return known;
    const flaw = this.checkSigner(message) ?? this.checkContent(message);
    this.flaws.set(json, flaw);
    return flaw;
  }

  private checkSigner(message: Message): string | null {
    const { group, text } = this;
    const { type, signer } = message;
    const name = formatMessage(message);
    if (!group.signatures.verify(message)) return text.signature(name, signer);
    if (type === 'Request') return null;
    const primary = group.primaryOf(message.view);
    if (signer === primary) return type === 'Prepare' ? text.primaryPrepare(name, signer) : null;
    return type === 'PrePrepare' || type === 'NewView' ? text.notPrimary(name, signer, primary) : null;
  }

  private checkContent(message: Message): string | null {
    switch (message.type) {
      case 'PrePrepare':
        return this.checkPrePrepare(message);
      case 'ViewChange':
        return findFirst(message.prepared, (certificate) => {
          const flaw = this.checkCertificate(certificate, message.view);
          return flaw && this.text.certificate(message.signer, certificate.prePrepare.seq, flaw);
        });
      case 'NewView':
        return this.checkVotes(message, message.viewChanges) ?? this.checkSelection(message);
      default:
        return null;
    }
  }

  private checkPrePrepare(message: PrePrepare): string | null {
    const { seq, digest, request } = message;
    if (seq < 1 || seq > highWatermark) return this.text.watermark(formatMessage(message), highWatermark);
    if (digest !== this.group.signatures.digest(request)) return this.text.digest(formatMessage(message));
    return request && this.findFlaw(request);
  }

  private checkCertificate({ prePrepare, prepares }: Certificate, newView: number): string | null {
    if (prePrepare.view >= newView) return this.text.certificateView(prePrepare.view, newView);
    return this.findFlaw(prePrepare) ?? this.checkVotes(prePrepare, prepares);
  }

  /** Checks that enough different replicas support a pre-prepare or a new view. */
  private checkVotes(subject: PrePrepare | NewView, votes: readonly Message[]): string | null {
    const { group, text } = this;
    const [type, needed] =
      subject.type === 'NewView' ? ['ViewChange', group.quorum] : ['Prepare', group.quorum - 1];
    if (votes.length < needed) return text.tooFew(type, votes.length, needed);
    const signers = new Set<string>();
    return findFirst(votes, (vote) => {
      if (signers.has(vote.signer)) return text.repeated(formatMessage(vote), vote.signer);
      signers.add(vote.signer);
      const field = ['view', 'seq', 'digest'].find(
        (name) => Reflect.get(vote, name) !== Reflect.get(subject, name),
      );
      if (field === undefined) return this.findFlaw(vote);
      return text.mismatch(formatMessage(vote), vote.signer, field, formatMessage(subject));
    });
  }

  private checkSelection({ view, viewChanges, prePrepares }: NewView): string | null {
    const { text } = this;
    const latest = listLatestPrepared(viewChanges);
    if (prePrepares.length !== latest.length) return text.length(prePrepares.length, latest.length);
    return findFirst(prePrepares.entries(), ([i, entry]) => {
      const seq = i + 1;
      if (entry.view !== view || entry.seq !== seq)
        return text.position(formatMessage(entry), formatMessage({ ...entry, view, seq }));
      const flaw = this.findFlaw(entry);
      if (flaw !== null) return flaw;
      const choices = latest[i] ?? [];
      if (choices[0] === undefined) return entry.request === null ? null : text.notNull(seq);
      return choices.some(({ digest }) => digest === entry.digest)
        ? null
        : text.notHighest(seq, choices[0].view);
    });
  }
}
