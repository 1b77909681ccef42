import { computeBroadcastHeadline } from '../../model/narration/index.js';
import type { Stores } from '../../stores/index.js';
import { markUpNodeName, runStrings } from '../../strings/index.js';
import { quoteUserText } from '../../ui/redaction/redact.js';

/**
 * Delay in ms between a broadcaster's crash and the headline that explains the consequences. It leaves time
 * to pause and poll the class first.
 */
const explanationDelayMs = 3_000;

/** Returns the current headline of a broadcast run and its explanation. */
export function describeBroadcast({
  cluster,
  viewStore,
  roster,
}: Stores<'cluster' | 'viewStore' | 'roster'>): { readonly text: string; readonly why: string } {
  const { broadcastNarration: text, narration } = runStrings.value;
  const { protocol } = cluster.status.value;
  const view = viewStore.panels.value;
  const context = { protocol, inFlight: view.flights };
  const headline = computeBroadcastHeadline(view.narration, context, viewStore.localNowMs());
  const name = (node: string): string => markUpNodeName(roster.nameOf(node));
  switch (headline.kind) {
    case 'idle':
      return { text: text.nothing, why: text.nothingWhy };
    case 'crashed':
    case 'restarted':
      return { text: narration[headline.kind](headline.nodes.map(name)), why: text.upWhy(headline.up) };
  }
  const { has, of } = headline;
  const [by, message] = [name(headline.origin), quoteUserText(headline.text)];
  const crash = view.narration.events.findLast(({ kind }) => kind === 'crashed');
  const mayExplain = viewStore.localNowMs() - (crash?.seenMs ?? 0) >= explanationDelayMs;
  const leftBehindWhy = mayExplain ? (text.senderCrashedWhy[protocol ?? ''] ?? '') : '';
  switch (headline.kind) {
    case 'spreading':
      return headline.isSenderDown
        ? { text: text.senderCrashed(by, message, has, of), why: leftBehindWhy }
        : { text: text.spreads(message, has, of), why: text.spreadsWhy[protocol ?? '']?.(by) ?? '' };
    case 'delivered-by-all':
      return { text: text.allDelivered(message), why: text.allDeliveredWhy(by, of) };
    case 'partially-delivered':
      return {
        text: text.crashedMidBroadcast(by, message, has, of - has),
        why: mayExplain ? text.crashedMidBroadcastWhy : '',
      };
  }
}
