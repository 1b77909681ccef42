import { computePaxosHeadline } from '../../model/narration/index.js';
import type { Stores } from '../../stores/index.js';
import { markUpNodeName, runStrings } from '../../strings/index.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { getQuorumConfig } from '../quorum.js';

/** Returns the current headline of a single-decree Paxos run and its explanation. */
export function describePaxos(stores: Stores<'cluster' | 'viewStore' | 'roster'>): {
  readonly text: string;
  readonly why: string;
} {
  const { viewStore, roster } = stores;
  const { paxosNarration: text, narration } = runStrings.value;
  const headline = computePaxosHeadline(
    viewStore.panels.value.narration,
    getQuorumConfig(stores),
    viewStore.localNowMs(),
  );
  const { of, needed } = headline;
  const name = (node: string): string => markUpNodeName(roster.nameOf(node));
  switch (headline.kind) {
    case 'idle':
      return { text: text.nothing, why: text.nothingWhy };
    case 'no-quorum':
      return { text: text.noQuorum, why: narration.noQuorumWhy(headline.up, of, needed) };
    case 'prepare': {
      const { node, ballot, promises, preempted } = headline;
      return {
        text:
          preempted === null ? text.prepares(name(node)) : text.preparesHigher(name(node), name(preempted)),
        why: text.preparesWhy(promises, of, ballot),
      };
    }
    case 'proposes': {
      const { node, isBound, votes } = headline;
      const value = quoteUserText(headline.value);
      return isBound
        ? { text: text.bound(name(node), value), why: text.boundWhy(votes, of) }
        : { text: text.proposes(name(node), value), why: text.proposesWhy(votes, of, needed) };
    }
    case 'accepted':
      return {
        text: text.accepted(quoteUserText(headline.value)),
        why: text.acceptedWhy,
      };
    case 'chosen':
      return { text: text.chosen(quoteUserText(headline.value)), why: text.chosenWhy(headline.votes, of) };
    case 'crashed':
    case 'restarted': {
      const { kind, nodes, up, chosen } = headline;
      return {
        text: narration[kind](nodes.map(name)),
        why: chosen === null ? narration.upWhy(up, of, needed) : text.stays(quoteUserText(chosen)),
      };
    }
  }
}
