import { quoteUserText } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { eventText } from '../common/text.js';
import type { ExplainedSentence, NarratedRun, Report } from '../protocol-view.js';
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
      return {
        text: events.chosen(name(headline.by), quoteUserText(headline.value)),
        why: text.chosenWhy(headline.votes, of),
      };
  }
}
