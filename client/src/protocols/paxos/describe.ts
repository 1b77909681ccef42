import { quoteUserText } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { describeMinority, describeMissingQuorum, isAwaitingReports } from '../common/quorum.js';
import { eventText } from '../common/text.js';
import type { Episode, ExplainedSentence, NarratedRun, Progress } from '../protocol-view.js';
import { acceptorsOf, computePaxosHeadline, type PaxosHeadline } from './headline.js';
import { ballotsText } from './text.js';

/** Describes the chosen value, or the progress towards one. Returns null if that depends on a missing report. */
export function describePaxos(run: NarratedRun, episode: Episode): Progress | null {
  const headline = computePaxosHeadline(run.state.narration, run.quorum);
  const sentence = describeHeadline(run, headline);
  if (headline.kind === 'chosen') return { ...sentence, stage: 'decided' };
  if (isAwaitingReports(run)) return null;
  const voters = acceptorsOf(run.state.narration, run.quorum).map(({ node }) => node);
  const acceptors = { ...run, quorum: { voters, needed: headline.needed } };
  const blocked = describeMissingQuorum(acceptors, episode, episode.ownCommand);
  if (blocked !== null) return blocked;
  return 'node' in headline
    ? (describeMinority(acceptors, headline.node) ?? { ...sentence, stage: 'working' })
    : { ...sentence, stage: 'idle' };
}

function describeHeadline(run: NarratedRun, headline: PaxosHeadline): ExplainedSentence {
  const [events, text] = [eventText.value, ballotsText.value.headline];
  const { of, needed } = headline;
  const name = (node: string): string => markUpNodeName(run.nameOf(node));
  switch (headline.kind) {
    case 'idle':
      return { text: text.nothing, why: text.nothingWhy };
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
