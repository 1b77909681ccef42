import type { NodeId } from '@quorate/shared/core';
import { slowMotionTransitMs } from '@quorate/shared/runtime';
import { findLeaders } from '../../cluster/state/narration/current-state.js';
import type { Narration } from '../../cluster/state/narration/narration-state.js';
import { localToClusterTime } from '../../cluster/state/view-state/clock.js';
import { findSentContent } from '../../cluster/state/view-state/log-entries.js';
import type { TrackedMessage } from '../../cluster/state/view-state/state.js';
import { figureText } from '../../figure/text.js';
import type { NarratedRun, Report } from '../../protocols/protocol-view.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import type { Announcement } from '../announcements.js';
import { safetyText } from '../safety/text.js';
import { behaviourText, type SentValues } from './text.js';

/** The latest command, proposal or broadcast. `seenMs` is when it first appeared. */
type Submission = { readonly text: string; readonly seenMs: number; readonly isCommitted?: boolean };

/** Returns whether a behaviour alters only log entries, which this node does not send because it is not a leader. */
export function isWaitingToLead(
  { state }: NarratedRun,
  node: NodeId,
  strategy: Announcement['strategy'],
): boolean {
  return (
    (strategy === 'equivocating' || strategy === 'colluding') && !findLeaders(state.narration).includes(node)
  );
}

/**
 * Reports what a Byzantine node has sent since the latest submission, under a protocol that tolerates only crashes.
 * Returns null if nothing has been submitted since it turned Byzantine.
 */
export function reportSentValues(run: NarratedRun, behaviour: Announcement): Report | null {
  const { narration, clock, completed, flights } = run.state;
  const submission = findLatestSubmission(narration);
  if (submission === undefined || submission.seenMs < behaviour.seenMs) return null;
  // A node may send a value just before it reports the submission.
  const sinceMs = Math.max(
    localToClusterTime(clock, submission.seenMs) - slowMotionTransitMs / 2,
    localToClusterTime(clock, behaviour.seenMs),
  );
  const messages = [...completed, ...flights.values()]
    .filter(({ from, sentMs }) => from === behaviour.node && sentMs >= sinceMs)
    .sort((a, b) => a.sentMs - b.sentMs);
  const parts = listSentValues(run, messages);
  const isAltered = parts.some(({ value }) => value !== quote(submission.text));
  const [text, who] = [behaviourText.value, nameOrSelf(run, behaviour.node)];
  const effect = isAltered ? undefined : describeEffect(run, behaviour, submission);
  if (effect === undefined && parts.length === 0) return null;
  // This report takes the place of the one about the outcome, which could hide it within milliseconds.
  const outcome = narration.events.findLast(
    ({ kind }) => kind === 'committed' || kind === 'chosen' || kind === 'delivered-by-all',
  );
  return {
    text: effect ?? text.sent(who, parts),
    why: safetyText.value.violation.crashesOnly(run.text.name),
    seenMs: Math.max(submission.seenMs, outcome?.seenMs ?? 0),
    explainsViolation: isAltered,
  };
}

function findLatestSubmission({ committed, uncommitted, events, notes }: Narration): Submission | undefined {
  const all: Submission[] = [
    ...uncommitted.values(),
    ...[...committed.values()].map(({ text, seenMs }) => ({ text, seenMs, isCommitted: true })),
    ...events.filter((event) => event.kind === 'broadcast'),
    ...events.flatMap((event) => (event.kind === 'proposes' ? { ...event, text: event.value } : [])),
    ...notes.flatMap(({ code, data, seenMs }) =>
      code === 'request' ? { text: String(data['value']), seenMs } : [],
    ),
  ];
  return all.sort((a, b) => a.seenMs - b.seenMs).at(-1);
}

/** Groups the recipients by the value that each was sent last, in the first kind of message that carries one. */
function listSentValues(run: NarratedRun, messages: readonly TrackedMessage[]): SentValues {
  const carrying = messages.filter((each) => each.info.entries > 0 && findSentContent(each) !== undefined);
  const latest = new Map(
    carrying.filter(({ info }) => info.kind === carrying[0]?.info.kind).map((each) => [each.to, each]),
  );
  const recipients = new Map<string, readonly (string | null)[]>();
  for (const [to, message] of [...latest].sort(([a], [b]) => a.localeCompare(b))) {
    const { text = '', kind } = findSentContent(message) ?? {};
    const value = kind ? behaviourText.value.entry(figureText.value.internalEntries[kind]) : quote(text);
    recipients.set(value, [...(recipients.get(value) ?? []), nameOrSelf(run, to)]);
  }
  return [...recipients].map(([value, to]) => ({ value, to }));
}

/** Describes a behaviour that has not altered the submitted value. */
function describeEffect(
  run: NarratedRun,
  { node, strategy }: Announcement,
  submission: Submission,
): string | undefined {
  const [text, who, value] = [behaviourText.value, nameOrSelf(run, node), quote(submission.text)];
  const member = run.state.narration.members.get(node);
  if (member?.isUp !== true) return undefined;
  switch (strategy) {
    case 'silent':
      return text.silent(who, value, submission.isCommitted === true);
    case 'forge-votes':
      return text.impersonates(who);
    default:
      return undefined;
  }
}

function quote(command: string): string {
  return safetyText.value.commands([quoteUserText(command)]);
}

function nameOrSelf(run: NarratedRun, node: NodeId): string | null {
  return node === run.self ? null : markUpNodeName(run.nameOf(node));
}
