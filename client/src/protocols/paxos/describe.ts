import type { NodeId } from '@quorate/shared/core';
import type { Member } from '../../cluster/state/membership/member.js';
import { isNodeShownAsRunning } from '../../cluster/state/membership/node-appearance.js';
import { quoteUserText, redact } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { eventText } from '../common/text.js';
import type { ExplainedSentence, NarratedRun, Report } from '../protocol-view.js';
import { computePaxosProgress, getPaxosNodeStates, type ReportingMember } from './ballots.js';
import { computePaxosHeadline, type PaxosHeadline } from './headline.js';
import { ballotsText } from './text.js';

/** Returns the current headline and its explanation. */
export function describePaxos(run: NarratedRun): Report {
  const headline = computePaxosHeadline(run.state.narration, run.quorum);
  return {
    ...describeHeadline(run, headline),
    isOngoing: headline.kind !== 'idle' && headline.kind !== 'chosen',
  };
}

function describeHeadline(run: NarratedRun, headline: PaxosHeadline): ExplainedSentence {
  const [events, text] = [eventText.value, ballotsText.value.headline];
  const { of, needed } = headline;
  const name = (node: string): string => markUpNodeName(run.nameOf(node));
  switch (headline.kind) {
    case 'idle':
      return { text: text.nothing, why: text.nothingWhy };
    case 'no-quorum':
      return { text: text.noQuorum, why: events.upWhy(headline.up, of, needed) };
    case 'prepare': {
      const { node, ballot, promises, preempted } = headline;
      return {
        text:
          preempted === null ? events.prepares(name(node)) : text.preparesHigher(name(node), name(preempted)),
        why: text.preparesWhy(promises, of, ballot),
      };
    }
    case 'proposes': {
      const { node, isBound, votes } = headline;
      const value = quoteUserText(headline.value);
      return isBound
        ? { text: events.bound(name(node), value), why: text.boundWhy(votes, of) }
        : { text: events.proposes(name(node), value), why: text.proposesWhy(votes, of, needed) };
    }
    case 'accepted':
      return {
        text: text.accepted(quoteUserText(headline.value)),
        why: text.acceptedWhy,
      };
    case 'chosen':
      return { text: events.chosen(quoteUserText(headline.value)), why: text.chosenWhy(headline.votes, of) };
  }
}

/** Describes in one sentence how close the nodes are to choosing a value, according to their reports. */
export function describeOutcome(
  members: readonly (ReportingMember & Pick<Member, 'look'>)[],
  nameOf: (node: NodeId) => string,
): string {
  const text = ballotsText.value;
  const nodeStates = getPaxosNodeStates(members);
  const progress = computePaxosProgress(nodeStates);
  switch (progress.kind) {
    case 'nothing':
      return text.nothing;
    case 'accepted': {
      const { value, votes, ballot, isReproposed } = progress;
      const quorum = Math.max(...nodeStates.map((node) => node.quorum));
      if (votes >= quorum) return text.notLearned(redact(value.text), votes, ballot);
      return (isReproposed ? text.again : text.progress)(redact(value.text), votes, quorum, ballot);
    }
    case 'chosen': {
      const [one, other] = progress.values;
      if (one !== undefined && other !== undefined)
        return text.conflict(redact(one.text), redact(other.text));
      const running = getPaxosNodeStates(members.filter(({ look }) => isNodeShownAsRunning(look)));
      return one === undefined
        ? ''
        : text.isChosen(
            redact(one.text),
            markUpNodeName(nameOf(one.by)),
            running.filter(({ chosen }) => chosen !== null).length,
            running.length,
          );
    }
  }
}
