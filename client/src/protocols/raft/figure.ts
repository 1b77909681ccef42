import { readRuleChanges } from '@quorate/protocols/core';
import { countTowardsQuorum, type Detail } from '../../figure/parts/details.js';
import {
  describeBackground,
  describeHeartbeat,
  describeRole,
  isReplyTo,
  raisesField,
} from '../common/figure.js';
import {
  countCopies,
  describeEntries,
  describeEntryMessage,
  describeOtherMessage,
  findLatestEntry,
  getEntryLog,
} from '../common/log/figure.js';
import { labelsText } from '../common/text.js';
import type { DrawnRun, ProtocolFigure, ReportedNode } from '../protocol-figure.js';

/** Shows a follower's vote if a restart would erase it. Nothing else on its card would change. */
function describeUnsavedVote({ observation }: ReportedNode, run: DrawnRun): Detail | undefined {
  if (observation.role !== 'follower' || observation.epoch === 0) return undefined;
  if (!readRuleChanges(run.status?.options).disabledRules.includes('save-vote')) return undefined;
  const [text, votedFor] = [labelsText.value, observation.detail['votedFor']];
  // A small card has only this line, so it repeats the term.
  const term = `t${observation.epoch}`;
  if (typeof votedFor !== 'string') return { text: `${term}: ${text.noVote}`, shortForms: [`${term} → –`] };
  const name = run.nameOf(votedFor);
  return { text: `${term}: ${text.votedFor(name)}`, shortForms: [`${term} → ${name}`] };
}

export const raftFigure: ProtocolFigure = {
  describeNode(node, run) {
    const { votes, role } = node.observation;
    // A candidate reports its own vote only once that is on disk.
    const supporters = run.quorum.voters.filter((voter) => voter === node.id || votes?.[voter] === 'yes');
    return {
      ...describeRole(node, run),
      ...findLatestEntry(node, run),
      status: votes
        ? countTowardsQuorum('votes', supporters.length, run.quorum.needed)
        : (countCopies(node, run, 'copies') ?? describeUnsavedVote(node, run)),
      timer: role === 'leader' ? undefined : 'election',
    };
  },
  describeMessage(message, run) {
    const text = labelsText.value;
    const { kind, epoch, entries, answer, summary } = message.info;
    switch (kind) {
      case 'RequestVote':
      case 'RequestPreVote':
        return { label: `${kind}, ${run.text.wording.epochLabel(epoch)}` };
      case 'RequestVoteResponse':
      case 'RequestPreVoteResponse':
        return { label: answer === 'yes' ? text.voteGranted : text.voteDenied };
      case 'AppendEntries':
        if (entries > 0) return describeEntries('Append', Number(summary['prevLogIndex']) + 1, message, run);
        return raisesField(message, run, 'leaderCommit')
          ? { label: text.commit(Number(summary['leaderCommit'])) }
          : describeHeartbeat();
      case 'AppendEntriesResponse': {
        if (answer === 'no') return { label: text.rejected };
        const index = Number(summary['matchIndex']);
        return isReplyTo(
          message,
          run,
          (request) => request.entries > 0 && index > Number(request.summary['prevLogIndex']),
        )
          ? describeEntryMessage(text.stored(index), index, message, run)
          : describeBackground(message);
      }
      default:
        return describeOtherMessage(message);
    }
  },
  getLog: (node, run) => getEntryLog(node, run, (term) => `t${term}`),
  phaseKinds: [
    'RequestVote',
    'RequestVoteResponse',
    'AppendEntries',
    'AppendEntriesResponse',
    'InstallSnapshot',
    'InstallSnapshotResponse',
  ],
  getLogHeading: () => labelsText.value.headings.index,
  marksProgress: true,
};
