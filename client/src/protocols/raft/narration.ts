import type { NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import { headlineDisplayDurationMs } from '../../model/narration/current-state.js';
import { withNote } from '../../model/narration/narration.js';
import type { Narration } from '../../model/narration/narration-state.js';
import type { EventTime } from '../../model/timeline/timeline-events.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { findNodesInRole, type Headline, type HeadlineRules } from '../common/log/headline.js';
import type { NarratedRun } from '../protocol-view.js';
import { raftText } from './text.js';

/** The notes from which the headline explains an election. */
const electionNotes = ['vote-granted', 'timeout-now', 'stepped-down'];

export function keepElectionNotes(narration: Narration, event: TraceEvent, when: EventTime): Narration {
  return event.type === 'note' && electionNotes.includes(event.code)
    ? withNote(narration, event, when)
    : narration;
}

export const raftHeadlineRules: HeadlineRules<'pre-vote' | 'election' | 'transfer'> = {
  findLeaderChange: (narration) => {
    const election = findNodesInRole(narration, 'candidate');
    if (election === null) {
      const preVote = findNodesInRole(narration, 'pre-candidate');
      return preVote && { ...preVote, step: 'pre-vote', overridesLeader: 'never' };
    }
    // An election in a newer term overrides a node that still reports itself as leader, such as a locked phone.
    const change = { ...election, step: 'election', overridesLeader: 'newer-epoch' } as const;
    const transfer = narration.notes.findLast(({ code }) => code === 'timeout-now');
    return transfer?.data['term'] === election.epoch - 1 && election.nodes.includes(transfer.node)
      ? { ...change, step: 'transfer', nodes: [transfer.node] }
      : change;
  },
  countVotes: ({ notes }, leader, term) => {
    const votes = notes.filter(
      ({ code, data }) => code === 'vote-granted' && data['to'] === leader && data['term'] === term,
    );
    // The trace does not record the leader's vote for itself.
    return new Set([leader, ...votes.map(({ node }) => node)]).size;
  },
};

/**
 * Returns the leader that has just stepped down for lack of a quorum, or null. A later election takes
 * priority.
 */
export function findRecentlySteppedDownLeader({ notes, events }: Narration, nowMs: number): NodeId | null {
  const stepDown = notes.findLast(
    ({ code, data }) => code === 'stepped-down' && data['reason'] === 'no-quorum',
  );
  if (stepDown === undefined || nowMs - stepDown.seenMs >= headlineDisplayDurationMs) return null;
  const elected = events.findLast(({ kind }) => kind === 'elected');
  return elected !== undefined && elected.seenMs > stepDown.seenMs ? null : stepDown.node;
}

/** Explains a step-down, without which a leader in a minority would seem to become a follower for no reason. */
export function explainStepDown(run: NarratedRun, headline: Headline): string | null {
  const isAboutLeader =
    headline.kind === 'elected' ||
    headline.kind === 'leaderless' ||
    (headline.kind === 'leader-change' && headline.step !== 'election');
  const node = isAboutLeader ? findRecentlySteppedDownLeader(run.state.narration, run.nowMs) : null;
  return node === null ? null : raftText.value.steppedDown(markUpNodeName(run.nameOf(node)));
}
