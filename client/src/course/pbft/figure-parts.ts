import { byzantineQuorumSize, type NodeId } from '@quorate/protocols/core';
import { summarizeCommand } from '../../cluster/state/narration/command-entry.js';
import type { Figure } from '../../figure/figure.js';
import type { Actor } from '../../figure/parts/actor.js';
import type { Arrow } from '../../figure/parts/arrow.js';
import { eventHeight, type LocalEvent } from '../../figure/parts/lanes.js';
import { network } from '../../figure/parts/network.js';
import { type Phase, phases } from '../../figure/parts/phases.js';
import type { Tone } from '../../figure/shapes.js';
import { figureText } from '../../figure/text.js';
import { getClientId, keepFirst, type TracedMessage } from '../../figure/traced-messages.js';
import type { TracedRun } from '../../figure/traced-run.js';
import { findValueTone, getValueTone } from '../../figure/value-tone.js';
import { redact } from '../../ui/redaction/redact.js';
import { pbftFigureText } from '../text.js';
import { findSlot } from './queries.js';

/** Returns the command with this digest. Pizza is the one to which the first primary's own log gives number 1. */
export function describeRequest(
  run: TracedRun,
  digest: unknown,
): { readonly text: string; readonly tone: Tone } {
  const first = findSlot(run.observe(run.voters[0] ?? ''), 1)?.digest ?? digest;
  const name = digest === first ? 'pizza' : 'tea';
  const accepted = run.eventsOf('proposed').find((event) => event.digest === digest);
  // The trace has a command's text only once some replica has accepted it.
  const text =
    accepted === undefined
      ? run.getExample(name)
      : redact(summarizeCommand(accepted.entries[0]?.[1] ?? figureText.value.internalEntries['no-op']));
  return { text, tone: findValueTone(text) ?? 'muted' };
}

export function describeReplica(run: TracedRun, id: NodeId, view = 0): Actor {
  const isLeader = id === run.voters[view];
  return { ...run.node(id), isLeader, details: [pbftFigureText.value[isLeader ? 'primary' : 'backup']] };
}

/** Returns the messages of one kind that have left their senders, without retransmissions. */
export function listSent(
  run: TracedRun,
  kind: string,
  matches: (message: TracedMessage) => boolean = () => true,
): readonly TracedMessage[] {
  return keepFirst(run.messages(kind).filter((message) => message.fate !== 'held' && matches(message)));
}

/** Returns the messages of one phase, in the colours of their requests. */
export function listPhaseMessages(
  run: TracedRun,
  kind: string,
  sequence = 1,
  view = 0,
): readonly (TracedMessage & Arrow)[] {
  return listSent(run, kind, ({ summary, epoch }) => summary['sequence'] === sequence && epoch === view).map(
    (message) => {
      const { text, tone } = describeRequest(run, message.summary['digest']);
      return { ...message, tone, label: `#${sequence} ${text}` };
    },
  );
}

/** Returns each correct replica's progress at a sequence number, with the request that it has accepted. */
export function listProgress(run: TracedRun, sequence = 1, view = 0) {
  return run.voters.flatMap((at) => {
    const slot = findSlot(run.observe(at), sequence);
    return slot?.epoch !== view || run.node(at).isByzantine
      ? []
      : { ...slot, ...describeRequest(run, slot.digest), at };
  });
}

/** Returns the columns of the three phases, with each correct replica's request and its counts of votes. */
export function describePhases(run: TracedRun, sequence = 1, view = 0): readonly [Phase, Phase, Phase] {
  const progress = listProgress(run, sequence, view);
  const quorum = byzantineQuorumSize(run.voters.length);
  const describeVoting = (kind: string, count: 'prepares' | 'commits'): Phase => {
    const arrows = listPhaseMessages(run, kind, sequence, view);
    const badges = progress
      .filter((slot) => slot[count] > 0 && (arrows.length > 0 || slot[count] >= quorum))
      .map(
        ({ at, tone, [count]: votes }): LocalEvent => ({
          at,
          tone,
          text: `${votes}`,
          paint: votes >= quorum ? 'solid' : 'outline',
        }),
      );
    return { title: kind.toLowerCase(), width: 64, arrows, badges, badgeWidth: eventHeight };
  };
  const prePrepare: Phase = {
    title: 'pre-prepare',
    subtitle: `#${sequence}`,
    width: 80,
    arrows: listPhaseMessages(run, 'PrePrepare', sequence, view),
    badges: progress.map(({ at, text, tone }) => ({ at, text, tone, paint: 'outline' })),
    badgeWidth: 46,
  };
  return [prePrepare, describeVoting('Prepare', 'prepares'), describeVoting('Commit', 'commits')];
}

/**
 * Explains the circles, and adds up one backup's votes, because two of them have no arrow in the prepare phase.
 * It prefers a backup that is alone with its request.
 */
export function explainVotes(run: TracedRun, sequence: number, view = 0): string {
  const text = pbftFigureText.value;
  const backups = listProgress(run, sequence, view).filter(
    ({ at, prepares }) => at !== run.voters[view] && prepares >= 2,
  );
  const backup =
    backups.findLast((each) => backups.every((other) => other === each || other.digest !== each.digest)) ??
    backups.at(-1);
  const sum = backup === undefined ? '' : text.prepareSum(run.nameOf(backup.at), backup.prepares - 2);
  return `${text.voteNote(byzantineQuorumSize(run.voters.length))}\n${sum}`;
}

/** Draws the three phases of sequence number 1, and how far each correct replica has got. */
export function drawContest(
  run: TracedRun,
  view = 0,
  columns: readonly Phase[] = describePhases(run),
): Figure {
  const text = pbftFigureText.value;
  const badges = listProgress(run, 1, view).map(({ at, tone, phase }): LocalEvent => {
    if (phase === 'executed') return { at, tone, text: text.executed, paint: 'solid' };
    return phase === 'prepared' || phase === 'committed'
      ? { at, tone, text: text.prepared, paint: 'outline' }
      : { at, tone: 'muted', text: text.noQuorum, paint: 'dashed' };
  });
  return [
    phases({
      actors: run.voters.map((id) => describeReplica(run, id, view)),
      columns: [...columns, { title: text.result, width: 84, badges, badgeWidth: 82 }],
      note: explainVotes(run, 1, view),
    }),
  ];
}

/** Draws two clients' requests to the primary, and its PRE-PREPARE for each backup, or a question mark until then. */
export function drawRivalRequests(run: TracedRun): Figure {
  const [primary = '', ...backups] = run.voters;
  const clients = run.voters.slice(-2);
  const requests = (['pizza', 'tea'] as const).flatMap((name, i) =>
    listSent(run, 'Request', ({ from, to }) => from === getClientId(clients[i] ?? '') && to === primary).map(
      (request) => ({ ...request, label: run.getExample(name), tone: getValueTone(name) }),
    ),
  );
  const prePrepares = listPhaseMessages(run, 'PrePrepare');
  const isUndecided = prePrepares.length === 0 && requests.length === clients.length;
  const proposals = isUndecided
    ? backups.map((to) => ({ id: to, from: primary, to, fate: 'ready' as const, label: '#1 ?' }))
    : prePrepares;
  const progress = listProgress(run);
  const actors = [
    ...clients.map((id, i) => ({ ...run.client(id), x: 0.07 + 0.86 * i, y: 0.08 })),
    { ...describeReplica(run, primary), x: 0.5, y: 0.3, card: { width: 112, rowCount: 2 } },
    ...backups.map((id, i) => {
      const slot = progress.find(({ at }) => at === id);
      return {
        ...run.node(id),
        value: slot?.text,
        tone: slot?.tone,
        isTentative: true,
        x: 0.14 + 0.36 * i,
        y: 0.9,
      };
    }),
  ];
  return [network({ actors, card: { width: 104, rowCount: 1 }, arrows: [...requests, ...proposals] })];
}

/** Returns the columns of the last replica's client: its request for a sequence number, and the replies. */
export function describeClientPhases(
  run: TracedRun,
  sequence: number,
): readonly [request: Phase, reply: Phase] {
  const text = pbftFigureText.value;
  const client = getClientId(run.voters.at(-1) ?? '');
  const numbers = new Set(
    run.messages('Request').flatMap(({ from, summary }) => (from === client ? [summary['number']] : [])),
  );
  const number = [...numbers][sequence - 1];
  const list = (kind: string, receiver: string | undefined) =>
    listSent(
      run,
      kind,
      ({ from, to, summary }) =>
        summary['number'] === number && to === receiver && [from, to].includes(client),
    ).map((message) => ({ ...message, tone: getValueTone(sequence === 1 ? 'pizza' : 'tea') }));
  return [
    { title: text.request, width: 50, arrows: list('Request', run.voters[0]) },
    { title: text.reply, width: 36, arrows: list('Reply', client) },
  ];
}
