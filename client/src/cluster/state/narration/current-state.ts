import type { Epoch, NodeId } from '@quorate/protocols/core';
import { formatValueText } from '@quorate/runtime/store';
import type { NodeInfo } from '../../../api/types.js';
import { parseCommand } from '../parse-command.js';
import { summarizeCommand } from './command-entry.js';
import { isActingAsLeader } from './narration.js';
import type { Narration } from './narration-state.js';

/**
 * Returns whether a node that was down at the cluster time `atMs` is not known to have crashed then. Either it
 * returned later with its memory, or its tab is still absent without having been seen to close.
 */
export function isSilentOutage(
  { events, members }: Narration,
  node: NodeId,
  tab: NodeInfo | undefined,
  atMs: number,
): boolean {
  const end = events.find((event) => event.kind === 'restarted' && event.node === node && event.atMs >= atMs);
  const member = members.get(node);
  if (end?.kind === 'restarted') return end.isReconnection === true;
  if (member?.hasReportedCrash === true || tab?.nodeState === 'crashed') return false;
  return tab?.vanished === true || member?.isReturning === true;
}

/**
 * Returns whether a node is alone in an epoch, while several others report earlier ones. It cannot have been elected
 * then, because a quorum enters an epoch before it has a leader.
 */
export function isAloneInEpoch(members: Narration['members'], node: NodeId, epoch: Epoch): boolean {
  let behind = 0;
  for (const [other, member] of members) {
    if (other === node) continue;
    if (member.epoch >= epoch) return false;
    behind += 1;
  }
  return behind > 1;
}

/** Returns the highest epoch that is known to have had a leader, even if that leader is down now. */
export function findLatestLedEpoch({ events, members }: Narration): Epoch {
  const claims = [
    ...events.filter((event) => event.kind === 'elected' || event.kind === 'proposes'),
    ...[...members].flatMap(([node, { hasLeaderRole, epoch }]) => (hasLeaderRole ? { node, epoch } : [])),
  ];
  return Math.max(0, ...claims.map(({ node, epoch }) => (isAloneInEpoch(members, node, epoch) ? 0 : epoch)));
}

/** Returns the running nodes that consider themselves leader, newest epoch first. One that is alone in its epoch is last. */
export function findLeaders({ members }: Narration): readonly NodeId[] {
  return [...members]
    .filter(([, member]) => isActingAsLeader(member))
    .map(([node, { epoch }]) => ({ node, rank: isAloneInEpoch(members, node, epoch) ? -1 : epoch }))
    .sort((a, b) => b.rank - a.rank)
    .map(({ node }) => node);
}

/** Returns the running nodes, among these, with which a node can exchange messages. They include the node itself. */
export function listReachable({ members, cut }: Narration, node: NodeId, among: readonly NodeId[]): NodeId[] {
  const isCut = (other: NodeId): boolean =>
    other !== node && cut.some((link) => link.includes(node) && link.includes(other));
  return among.filter((other) => members.get(other)?.isUp === true && !isCut(other));
}

/** A command, proposal or broadcast. `seenMs` is when it first appeared. A Paxos ballot has no `text`. */
export type Submission = { readonly author: NodeId; readonly text?: string; readonly seenMs: number };

/** Returns the newest submission. A request that is retried or proposed again keeps the time of its first appearance. */
export function findLatestSubmission(narration: Narration): Submission | undefined {
  const { committed, uncommitted, proposals, events, notes } = narration;
  const copies = [
    ...committed.values(),
    ...uncommitted.values(),
    ...[...proposals.values()].flatMap(({ commands, seenMs }) =>
      commands.map((each) => ({ ...each, seenMs })),
    ),
  ].sort((a, b) => b.seenMs - a.seenMs);
  const all: Submission[] = [
    ...new Map(copies.map((each) => [`${each.author} ${each.request}`, each])).values(),
    ...events.flatMap((event) => {
      const isFirstBallot =
        event.kind === 'prepare' &&
        event === events.find((each) => each.kind === 'prepare' && each.node === event.node);
      return event.kind === 'broadcast' || isFirstBallot ? { ...event, author: event.node } : [];
    }),
    ...notes.flatMap(({ node, code, data, seenMs }) =>
      code === 'request' ? { author: node, text: String(data['value']), seenMs } : [],
    ),
  ];
  return all.sort((a, b) => a.seenMs - b.seenMs).at(-1);
}

/** Returns when a command's author submitted it or, if that is unknown, when it first appeared. */
export function findSubmissionMs(
  { notes, committed }: Narration,
  { author, text, seenMs }: Submission,
): number {
  const note = notes.findLast(
    ({ node, code, data }) =>
      code === 'submitted' && node === author && summarizeCommand(String(data['value'])) === text,
  );
  const notedMs = Math.min(seenMs, note?.seenMs ?? seenMs);
  // A submission at full speed has no note, so this one may belong to an earlier command with the same text.
  const isEarlier = (each: Submission): boolean =>
    each.author === author && each.text === text && each.seenMs >= notedMs && each.seenMs < seenMs;
  return [...committed.values()].some(isEarlier) ? seenMs : notedMs;
}

/**
 * Returns the value at each path according to the committed commands in the trace, with the latest write last. A
 * busy cluster traces only some of its commands.
 */
export function getStoreContents({ committed }: Narration): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  const write = (path: string, value: string): void => {
    values.delete(path);
    values.set(path, value);
  };
  for (const { path, text } of [...committed.values()].sort((a, b) => a.index - b.index)) {
    const parsed = parseCommand(text);
    const command = parsed.ok ? parsed.command : undefined;
    if (path !== undefined) write(`/${path}`, text);
    else if (command?.op === 'delete') values.delete(command.path);
    else if (command?.op === 'cas') {
      const [from, to = ''] = [command.from, command.to].map((value) =>
        summarizeCommand(`put ${command.path} ${formatValueText(value)}`),
      );
      if (values.get(command.path) === from) write(command.path, to);
    }
  }
  return values;
}
