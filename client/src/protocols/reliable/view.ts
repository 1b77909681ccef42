import type { NodeId, Observation } from '@quorate/shared/core';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { createBroadcastView } from '../common/broadcast/view.js';
import type { NarratedRun, ProtocolView, Report } from '../protocol-view.js';
import { reliableText, suspicionText } from './text.js';

const broadcastView = createBroadcastView({
  text: reliableText,
  trace: {
    mergeRules: {
      'note:node-suspected': { kind: 'reports', keys: ['node', 'isReported'] },
      'note:node-trusted': { kind: 'reports', keys: ['node'] },
      'note:node-confirmed': { kind: 'reports', keys: ['node'] },
      'note:relays-for-suspected': { kind: 'reports', keys: ['origin'] },
    },
  },
});

export const reliableView: ProtocolView = {
  ...broadcastView,
  describeRun: (run) => describeSuspicions(run) ?? broadcastView.describeRun(run),
};

/** Returns the nodes that a node's failure detector suspects. */
export function getSuspects(observation: Observation | null | undefined): readonly NodeId[] {
  const suspects = observation?.detail['suspects'];
  return typeof suspects === 'string' ? suspects.split(' ') : [];
}

/** Names the suspected nodes. Returns null if there are none, or if there is a broadcast to describe instead. */
function describeSuspicions({ state, nameOf }: NarratedRun): Report | null {
  const running = [...state.nodes.values()].filter(({ nodeState }) => nodeState === 'running');
  // A node's report is untrusted, and could put any text in the headline.
  const reported = running.flatMap(({ observation }) => getSuspects(observation));
  const suspects = new Set(reported.filter((node) => state.nodes.has(node)));
  if (suspects.size === 0 || state.narration.broadcasts.size > 0) return null;
  const text = suspicionText.value;
  const names = [...suspects].map(nameOf).toSorted().map(markUpNodeName);
  return { text: text.suspected(names), why: text.suspectedWhy, isOngoing: true };
}
