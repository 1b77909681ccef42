import type { NodeId } from '@quorate/shared/core';
import type { ByzantineNodeInfo } from '../../api/types.js';
import { isSameRequest } from '../../cluster/state/narration/command-entry.js';
import type { AcceptedProposal, AcceptedProposals } from '../../cluster/state/narration/proposals.js';
import type { TrackedMessage } from '../../cluster/state/view-state/state.js';
import type { NarratedRun, Report } from '../../protocols/protocol-view.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { safetyText } from '../safety/text.js';
import { behaviourText } from './text.js';

/** How long the conflicting messages are described before their outcome is, in real ms. */
const conflictDisplayMs = 8_000;

type Behaviour = Pick<ByzantineNodeInfo, 'node' | 'strategy'> & { readonly seenMs: number };

/**
 * Reports what a Byzantine PBFT replica has sent about the latest proposal that it accepted. Returns null if there has
 * been none since it turned Byzantine.
 */
export function reportSentMessages(run: NarratedRun, behaviour: Behaviour): Report | null {
  const { proposals, events, members } = run.state.narration;
  const proposal = [...proposals.values()].findLast(({ acceptedBy }) => acceptedBy.has(behaviour.node));
  if (proposal === undefined || proposal.seenMs < behaviour.seenMs) return null;
  const { epoch, commands, seenMs } = proposal;
  const commit = events.findLast(
    (event) =>
      event.kind === 'committed' &&
      event.entry.epoch === epoch &&
      commands.some((each) => isSameRequest(each, event.entry)),
  );
  // A replica counts its own votes even if it withholds them, so it can commit alone.
  const isCommitted =
    commit !== undefined &&
    [...members].some(
      ([id, { observation }]) =>
        id !== behaviour.node && (observation?.slots?.executed ?? 0) >= proposal.sequence,
    );
  const text = describeMessages(run, behaviour, proposal, isCommitted);
  if (text === null) return null;
  const isInView = [...members.values()].every((member) => member.epoch <= epoch);
  // This report takes the place of those about the same sequence number, which could hide it within milliseconds.
  const rivals = [...proposals.values()].filter(
    (each) => each.epoch === epoch && each.sequence === proposal.sequence,
  );
  return {
    text,
    why: isCommitted ? behaviourText.value.tolerated(run.quorum.needed, run.quorum.voters.length) : '',
    seenMs: Math.max(commit?.seenMs ?? seenMs, ...rivals.map((each) => each.seenMs)),
    isOngoing: commit === undefined && isInView,
  };
}

function describeMessages(
  run: NarratedRun,
  { node, strategy }: Behaviour,
  proposal: AcceptedProposal,
  isCommitted: boolean,
): string | null {
  const text = behaviourText.value;
  const { proposals } = run.state.narration;
  const name = (id: NodeId): string | null => (id === run.self ? null : markUpNodeName(run.nameOf(id)));
  const [who, value] = [name(node), describeDigest(proposals, proposal.digest)];
  const messages = listMessages(run, node, proposal);
  if (messages.some(({ reason }) => reason === 'forged')) return text.forged(who, value);
  if (messages.some((message) => getDigest(message) !== proposal.digest)) {
    if (strategy === 'equivocating' && isCommitted && isSettled(run, proposal))
      return text.outvoted(who, value, run.quorum.needed);
    const isProposal = messages.some(({ info }) => info.kind === 'PrePrepare');
    // Only the replicas that accept a proposal report its commands.
    const isArriving = messages.some(
      (each) =>
        (each.end === 'waiting' || each.end === 'in-transit') &&
        findProposal(proposals, getDigest(each)) === undefined,
    );
    if (isProposal && isArriving) return text.sending(who, proposal.sequence);
    const recipients = new Map<string, Set<NodeId>>();
    for (const message of messages) {
      const sent =
        message.info.summary['isNull'] === true
          ? safetyText.value.commands([])
          : describeDigest(proposals, getDigest(message));
      recipients.set(sent, (recipients.get(sent) ?? new Set()).add(message.to));
    }
    const parts = [...recipients].map(([sent, to]) => ({ value: sent, to: [...to].map(name) }));
    return isProposal ? text.proposed(who, parts, proposal.sequence) : text.voted(who, parts);
  }
  if (strategy !== 'silent') return null;
  if (messages.length > 0) return null;
  const sentence = text.silent(who, value, isCommitted);
  return !isCommitted && isReplaceablePrimary(run, node) ? `${sentence} ${text.awaitsTimeout}` : sentence;
}

/** Returns whether a quorum of backups still follows a node. */
function isReplaceablePrimary({ state, quorum }: NarratedRun, node: NodeId): boolean {
  const backups = [...state.narration.members].filter(
    ([id, { isUp, observation }]) => id !== node && isUp && observation?.leader === node,
  );
  return backups.length >= quorum.needed;
}

/** Returns whether there was time to read about a proposal, and no replica has executed another in its place. */
function isSettled({ state, nowMs }: NarratedRun, { sequence, digest, seenMs }: AcceptedProposal): boolean {
  const executed = [...state.batches.values()].flatMap((batches) => batches.get(sequence) ?? []);
  return nowMs - seenMs > conflictDisplayMs && executed.every((each) => each === digest);
}

/** Returns a node's PRE-PREPAREs or PREPAREs for a sequence number, in the order of their recipients. */
function listMessages(
  { state }: NarratedRun,
  node: NodeId,
  { epoch, sequence }: AcceptedProposal,
): readonly TrackedMessage[] {
  const sent = [...state.completed, ...state.flights.values()]
    .filter(
      ({ from, info }) => from === node && info.epoch === epoch && info.summary['sequence'] === sequence,
    )
    .sort((a, b) => a.to.localeCompare(b.to));
  // A replica also relays other replicas' messages to one that is behind.
  const wasPrimary = state.narration.events.some(
    (event) => event.kind === 'elected' && event.node === node && event.epoch === epoch,
  );
  return sent.filter(({ info }) => info.kind === (wasPrimary ? 'PrePrepare' : 'Prepare'));
}

function getDigest({ info }: TrackedMessage): string {
  return String(info.summary['digest']);
}

function findProposal(proposals: AcceptedProposals, digest: string): AcceptedProposal | undefined {
  return [...proposals.values()].find((each) => digest.startsWith(each.digest));
}

/** Names the commands that a digest stands for, as far as any replica has reported them. */
export function describeDigest(proposals: AcceptedProposals, digest: string): string {
  const commands = findProposal(proposals, digest)?.commands.map(({ text }) => quoteUserText(text));
  return commands === undefined ? behaviourText.value.unknown : safetyText.value.commands(commands);
}
