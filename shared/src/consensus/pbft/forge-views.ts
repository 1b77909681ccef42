import {
  byzantineQuorum,
  forgetOldest,
  type LiarContext,
  type NodeId,
  nextInt,
  pick,
} from '../../core/index.js';
import { nullDigest } from './digests.js';
import { anyDigest, own, unsigned } from './made-up.js';
import type {
  NewViewMessage,
  PbftMessage,
  PreparedCertificate,
  ProposalBody,
  ViewChangeBody,
  ViewChangeMessage,
} from './messages.js';
import { nothingStable } from './state.js';

/** Maximum number of messages that a Byzantine replica remembers for building false VIEW-CHANGE messages. */
const keptMax = 512;

/**
 * Remembers pre-prepares and the replica's own earlier VIEW-CHANGE messages, from which invalid or outdated
 * certificates can be built later.
 */
export function learnForViews(message: PbftMessage, { self, kept }: LiarContext<PbftMessage>): void {
  const keep = (key: string, kind: PbftMessage): void => {
    kept.set(key, kind);
    // The limit also covers entries that other code stores in this map.
    forgetOldest(kept, keptMax);
  };
  if (message.type === 'prePrepare')
    keep(proposedKey(message.prePrepare.body.sequence), { ...message, batch: [] });
  if (message.type !== 'viewChange' || message.viewChange.signer !== self) return;
  for (const { prePrepare } of message.viewChange.body.prepared) {
    const key = preparedKey(prePrepare.body.sequence);
    if (!kept.has(key)) keep(key, message);
  }
}

const proposedKey = (sequence: number): string => `proposed ${sequence}`;
/** Returns the key under which the first VIEW-CHANGE with a certificate for `sequence` is remembered. */
const preparedKey = (sequence: number): string => `prepared ${sequence}`;

type Way = (body: ViewChangeBody, context: LiarContext<PbftMessage>) => ViewChangeBody | null;

const keepBackAll: Way = (body) => ({ ...body, prepared: [] });

const keepBackSome: Way = (body, { random }) => {
  const prepared = body.prepared.filter(() => nextInt(random, 0, 1) === 0);
  return { ...body, stable: prepared.length === 0 ? nothingStable : body.stable, prepared };
};

/** Adds a fabricated prepared certificate that lacks the other replicas' signatures. */
const makeUp: Way = (body, context) => {
  const { random, self, voters } = context;
  const sequence = (body.prepared.at(-1)?.prePrepare.body.sequence ?? body.stable.sequence) + 1;
  const made: ProposalBody = { view: Math.max(0, body.view - 1), sequence, digest: anyDigest(random) };
  const primary = primaryAmong(voters, made.view);
  const prepares = voters
    .filter((voter) => voter !== primary)
    .map((voter) => (voter === self ? own(context, 'prepare', made) : unsigned(voter, 'prepare', made)));
  const prePrepare =
    primary === self ? own(context, 'pre-prepare', made) : unsigned(primary, 'pre-prepare', made);
  return { ...body, prepared: [...body.prepared, { prePrepare, prepares }] };
};

/** Replaces prepared certificates with valid but outdated ones from earlier views. */
const showOutdated: Way = (body, { kept }) => {
  const outdated = (certificate: PreparedCertificate): PreparedCertificate => {
    const { sequence, view } = certificate.prePrepare.body;
    const told = kept.get(preparedKey(sequence));
    const older = (told?.type === 'viewChange' ? told.viewChange.body.prepared : []).find(
      ({ prePrepare }) => prePrepare.body.sequence === sequence && prePrepare.body.view < view,
    );
    return older ?? certificate;
  };
  const prepared = body.prepared.map(outdated);
  return prepared.every((each, i) => each === body.prepared[i]) ? null : { ...body, prepared };
};

/**
 * In certificates from views in which this replica was primary, replaces the pre-prepare with one for the
 * null request and keeps the original prepares.
 */
const changeBatch: Way = (body, context) => {
  const { self, voters } = context;
  const isOwn = ({ prePrepare }: PreparedCertificate): boolean =>
    primaryAmong(voters, prePrepare.body.view) === self && prePrepare.body.digest !== nullDigest;
  if (!body.prepared.some(isOwn)) return null;
  const changed = (certificate: PreparedCertificate): PreparedCertificate => {
    const prePrepare = own(context, 'pre-prepare', { ...certificate.prePrepare.body, digest: nullDigest });
    return isOwn(certificate) ? { ...certificate, prePrepare } : certificate;
  };
  return { ...body, prepared: body.prepared.map(changed) };
};

/**
 * Adds a certificate for a batch that another primary proposed but that never prepared, repeating this
 * replica's own PREPARE to fill the quorum.
 */
const countTwice: Way = (body, context) => {
  const { kept, voters, self, random } = context;
  const told = new Set(body.prepared.map(({ prePrepare }) => prePrepare.body.sequence));
  const open = [...kept.values()].flatMap((message) => {
    if (message.type !== 'prePrepare' || message.prePrepare.signer === self) return [];
    const { view, sequence } = message.prePrepare.body;
    const isOpen = view < body.view && sequence > body.stable.sequence && !told.has(sequence);
    return isOpen ? [message.prePrepare] : [];
  });
  if (open.length === 0) return null;
  const prePrepare = pick(random, open);
  const prepare = own(context, 'prepare', prePrepare.body);
  const alone = Array.from({ length: byzantineQuorum(voters.length) - 1 }, () => prepare);
  const sequenceOf = (certificate: PreparedCertificate): number => certificate.prePrepare.body.sequence;
  const prepared = [...body.prepared, { prePrepare, prepares: alone }];
  return { ...body, prepared: prepared.sort((a, b) => sequenceOf(a) - sequenceOf(b)) };
};

const ways: readonly Way[] = [keepBackAll, keepBackSome, makeUp, showOutdated, changeBatch, countTwice];

/**
 * Corrupts this replica's VIEW-CHANGE at random: omits certificates or the checkpoint, or includes invalid or
 * outdated certificates.
 */
export function forgeViewChange(
  { viewChange }: ViewChangeMessage,
  context: LiarContext<PbftMessage>,
): PbftMessage | null {
  if (viewChange.signer !== context.self) return null;
  const { body } = viewChange;
  const told = pick(context.random, ways)(body, context) ?? keepBackAll(body, context);
  return told === null ? null : { type: 'viewChange', viewChange: own(context, 'view-change', told) };
}

/**
 * Corrupts this replica's NEW-VIEW: drops the last pre-prepare, or replaces every pre-prepare with the null
 * request.
 */
export function forgeNewView(
  { newView }: NewViewMessage,
  context: LiarContext<PbftMessage>,
): PbftMessage | null {
  if (newView.signer !== context.self) return null;
  const { body } = newView;
  const isDropped = nextInt(context.random, 0, 1) === 0;
  const prePrepares = isDropped
    ? body.prePrepares.slice(0, -1)
    : body.prePrepares.map((each) => own(context, 'pre-prepare', { ...each.body, digest: nullDigest }));
  return { type: 'newView', newView: own(context, 'new-view', { ...body, prePrepares }) };
}

function primaryAmong(voters: readonly NodeId[], view: number): NodeId {
  return voters[view % voters.length] ?? '';
}
