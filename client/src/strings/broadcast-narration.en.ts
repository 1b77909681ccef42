import { formatCount, formatNumber, pluralize } from '../ui/text/sentence.js';

/**
 * English text that describes the progress of a broadcast. Callers pass names and messages already formatted
 * for display.
 */
export const broadcastNarrationEn = {
  /** Short label for the timeline. */
  allDeliveredShort: (text: string) => `${text} delivered`,
  broadcast: (by: string, text: string) => `${by} broadcast “${text}”.`,
  /** Node labels: whether the node has delivered the latest broadcast. */
  delivered: 'delivered',
  notDelivered: 'not yet',
  nothing: 'Nothing has been broadcast yet.',
  nothingWhy: 'A broadcast is addressed to every node.',
  spreads: (text: string, has: number, of: number) =>
    `${formatNumber(has)} of ${formatNumber(of)} delivered “${text}”.`,
  /** Explains how the message spreads, by protocol name. */
  spreadsWhy: {
    'best-effort': (by: string) => `${by} sends it directly to every node.`,
    reliable: (by: string) => `${by} sends it directly to every node.`,
    gossip: (by: string) => `Gossip: ${by} sends it to a few neighbours, which relay it.`,
  } as { readonly [protocol: string]: (by: string) => string },
  senderCrashed: (by: string, text: string, has: number, of: number) =>
    `${by} crashed. ${formatNumber(has)} of ${formatNumber(of)} delivered “${text}”.`,
  senderCrashedWhy: {
    'best-effort': 'Only messages that are already in flight can still arrive.',
    reliable: 'Any node that has delivered it relays it to the others.',
    gossip: 'Any node that has delivered it gossips it to its neighbours.',
  } as { readonly [protocol: string]: string },
  allDelivered: (text: string) => `All delivered “${text}”.`,
  allDeliveredWhy: (by: string, of: number) =>
    `${by}’s broadcast reached every running node (${formatNumber(of)}).`,
  crashedMidBroadcast: (by: string, text: string, has: number, lacking: number) =>
    `${by} crashed mid-broadcast: ${formatNumber(has)} delivered “${text}”, ${formatNumber(lacking)} ${pluralize(lacking, 'has', 'have')} not.`,
  crashedMidBroadcastWhy: 'In best-effort broadcast, receivers do not relay messages.',
  upWhy: (up: number) => `${formatCount(up, 'node is', 'nodes are')} up.`,
};
