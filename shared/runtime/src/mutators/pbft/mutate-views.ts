import { byzantineQuorumSize, evictOldest, type NodeId, nextInt, pickRandom } from '@quorate/protocols/core';
import { nullRequestDigest } from '@quorate/protocols/pbft/digests.js';
import type {
  NewViewMessage,
  PbftMessage,
  PreparedCertificate,
  ProposalBody,
  ViewChangeBody,
  ViewChangeMessage,
} from '@quorate/protocols/pbft/messages.js';
import { initialCheckpoint } from '@quorate/protocols/pbft/state.js';
import type { MutationContext } from '../../faults/index.js';
import { createForgedStatement, createOwnStatement, randomDigest } from './fake-statements.js';

/** Maximum number of messages that a Byzantine replica remembers for building false VIEW-CHANGE messages. */
const maxRememberedMessages = 512;

/**
 * Remembers pre-prepares and the replica's own earlier VIEW-CHANGE messages, from which invalid or outdated
 * certificates can be built later.
 */
export function rememberMessageForFakeViewChange(
  message: PbftMessage,
  { self, savedMessages }: MutationContext<PbftMessage>,
): void {
  const keep = (key: string, saved: PbftMessage): void => {
    savedMessages.set(key, saved);
    // The limit also covers entries that other code stores in this map.
    evictOldest(savedMessages, maxRememberedMessages);
  };
  if (message.type === 'prePrepare')
    keep(proposedKey(message.prePrepare.body.sequence), { ...message, batch: [] });
  if (message.type !== 'viewChange' || message.viewChange.signer !== self) return;
  for (const { prePrepare } of message.viewChange.body.prepared) {
    const key = preparedKey(prePrepare.body.sequence);
    if (!savedMessages.has(key)) keep(key, message);
  }
}

const proposedKey = (sequence: number): string => `proposed ${sequence}`;
/** Returns the key under which the first VIEW-CHANGE with a certificate for `sequence` is remembered. */
const preparedKey = (sequence: number): string => `prepared ${sequence}`;

type ViewChangeMutation = (
  body: ViewChangeBody,
  context: MutationContext<PbftMessage>,
) => ViewChangeBody | null;

const omitAllCertificates: ViewChangeMutation = (body) => ({ ...body, prepared: [] });

const omitSomeCertificates: ViewChangeMutation = (body, { random }) => {
  const prepared = body.prepared.filter(() => nextInt(random, 0, 1) === 0);
  return { ...body, stable: prepared.length === 0 ? initialCheckpoint : body.stable, prepared };
};

/** Adds a fabricated prepared certificate that lacks the other replicas' signatures. */
const fabricateCertificate: ViewChangeMutation = (body, context) => {
  const { random, self, voters } = context;
  const sequence = (body.prepared.at(-1)?.prePrepare.body.sequence ?? body.stable.sequence) + 1;
  const made: ProposalBody = { view: Math.max(0, body.view - 1), sequence, digest: randomDigest(random) };
  const primary = primaryAmong(voters, made.view);
  const prepares = voters
    .filter((voter) => voter !== primary)
    .map((voter) =>
      voter === self
        ? createOwnStatement(context, 'prepare', made)
        : createForgedStatement(voter, 'prepare', made),
    );
  const prePrepare =
    primary === self
      ? createOwnStatement(context, 'pre-prepare', made)
      : createForgedStatement(primary, 'pre-prepare', made);
  return { ...body, prepared: [...body.prepared, { prePrepare, prepares }] };
};

/** Replaces prepared certificates with valid but outdated ones from earlier views. */
const useOutdatedCertificates: ViewChangeMutation = (body, { savedMessages }) => {
  const outdated = (certificate: PreparedCertificate): PreparedCertificate => {
    const { sequence, view } = certificate.prePrepare.body;
    const remembered = savedMessages.get(preparedKey(sequence));
    const older = (remembered?.type === 'viewChange' ? remembered.viewChange.body.prepared : []).find(
      ({ prePrepare }) => prePrepare.body.sequence === sequence && prePrepare.body.view < view,
    );
    return older ?? certificate;
  };
  const prepared = body.prepared.map(outdated);
  return prepared.every((each, i) => each === body.prepared[i]) ? null : { ...body, prepared };
};

/**
 * Forges prepared certificates for views in which this replica was primary. It swaps the pre-prepare for one
 * that proposes a no-op, and keeps the original prepares.
 */
const substituteNullRequest: ViewChangeMutation = (body, context) => {
  const { self, voters } = context;
  const isOwn = ({ prePrepare }: PreparedCertificate): boolean =>
    primaryAmong(voters, prePrepare.body.view) === self && prePrepare.body.digest !== nullRequestDigest;
  if (!body.prepared.some(isOwn)) return null;
  const changed = (certificate: PreparedCertificate): PreparedCertificate => {
    const prePrepare = createOwnStatement(context, 'pre-prepare', {
      ...certificate.prePrepare.body,
      digest: nullRequestDigest,
    });
    return isOwn(certificate) ? { ...certificate, prePrepare } : certificate;
  };
  return { ...body, prepared: body.prepared.map(changed) };
};

/**
 * Adds a forged certificate for a batch that never prepared. It fakes the quorum by repeating this replica's
 * own PREPARE.
 */
const duplicateOwnPrepare: ViewChangeMutation = (body, context) => {
  const { savedMessages, voters, self, random } = context;
  const reported = new Set(body.prepared.map(({ prePrepare }) => prePrepare.body.sequence));
  const open = [...savedMessages.values()].flatMap((message) => {
    if (message.type !== 'prePrepare' || message.prePrepare.signer === self) return [];
    const { view, sequence } = message.prePrepare.body;
    const isOpen = view < body.view && sequence > body.stable.sequence && !reported.has(sequence);
    return isOpen ? [message.prePrepare] : [];
  });
  if (open.length === 0) return null;
  const prePrepare = pickRandom(random, open);
  const prepare = createOwnStatement(context, 'prepare', prePrepare.body);
  const duplicates = Array.from({ length: byzantineQuorumSize(voters.length) - 1 }, () => prepare);
  const sequenceOf = (certificate: PreparedCertificate): number => certificate.prePrepare.body.sequence;
  const prepared = [...body.prepared, { prePrepare, prepares: duplicates }];
  return { ...body, prepared: prepared.sort((a, b) => sequenceOf(a) - sequenceOf(b)) };
};

const viewChangeMutations: readonly ViewChangeMutation[] = [
  omitAllCertificates,
  omitSomeCertificates,
  fabricateCertificate,
  useOutdatedCertificates,
  substituteNullRequest,
  duplicateOwnPrepare,
];

/**
 * Corrupts this replica's VIEW-CHANGE at random: omits certificates or the checkpoint, or includes invalid or
 * outdated certificates.
 */
export function mutateViewChange(
  { viewChange }: ViewChangeMessage,
  context: MutationContext<PbftMessage>,
): PbftMessage | null {
  if (viewChange.signer !== context.self) return null;
  const { body } = viewChange;
  const mutated =
    pickRandom(context.random, viewChangeMutations)(body, context) ?? omitAllCertificates(body, context);
  return mutated === null
    ? null
    : { type: 'viewChange', viewChange: createOwnStatement(context, 'view-change', mutated) };
}

/**
 * Corrupts this replica's NEW-VIEW: drops the last pre-prepare, or replaces every pre-prepare with the null
 * request.
 */
export function mutateNewView(
  { newView }: NewViewMessage,
  context: MutationContext<PbftMessage>,
): PbftMessage | null {
  if (newView.signer !== context.self) return null;
  const { body } = newView;
  const isDropped = nextInt(context.random, 0, 1) === 0;
  const prePrepares = isDropped
    ? body.prePrepares.slice(0, -1)
    : body.prePrepares.map((each) =>
        createOwnStatement(context, 'pre-prepare', { ...each.body, digest: nullRequestDigest }),
      );
  return { type: 'newView', newView: createOwnStatement(context, 'new-view', { ...body, prePrepares }) };
}

function primaryAmong(voters: readonly NodeId[], view: number): NodeId {
  return voters[view % voters.length] ?? '';
}
