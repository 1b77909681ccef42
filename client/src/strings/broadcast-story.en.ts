import { counted, num, plural } from './sentence.js';

/**
 * English text for the narration of a broadcast. Names and messages in the arguments are already marked with
 * `isolated` or `quoted`.
 */
export const broadcastStoryEn = {
  /** Short label for the timeline. */
  allHaveShort: (text: string) => `${text} delivered`,
  said: (by: string, text: string) => `${by} broadcast “${text}”.`,
  nothing: 'Nothing has been broadcast yet.',
  nothingWhy: 'A broadcast is addressed to every node.',
  spreads: (text: string, has: number, of: number) =>
    `${num(has)} of ${num(of)} delivered “${text}”.`,
  /** Explains how the message spreads, by protocol name. */
  spreadsWhy: {
    'best-effort': (by: string) => `${by} sends it directly to every node.`,
    reliable: (by: string) => `${by} sends it directly to every node.`,
    gossip: (by: string) => `Gossip: ${by} sends it to a few neighbours, which relay it.`,
  } as { readonly [protocol: string]: (by: string) => string },
  leftBehind: (by: string, text: string, has: number, of: number) =>
    `${by} crashed. ${num(has)} of ${num(of)} delivered “${text}”.`,
  leftBehindWhy: {
    'best-effort': 'Only messages that are already in flight can still arrive.',
    reliable: 'Any node that has delivered it relays it to the others.',
    gossip: 'Any node that has delivered it gossips it to its neighbours.',
  } as { readonly [protocol: string]: string },
  allHave: (text: string) => `All delivered “${text}”.`,
  allHaveWhy: (by: string, of: number) => `${by}’s broadcast reached every running node (${num(of)}).`,
  halfWay: (by: string, text: string, has: number, lacking: number) =>
    `${by} crashed mid-broadcast: ${num(has)} delivered “${text}”, ${num(lacking)} ${plural(lacking, 'has', 'have')} not.`,
  halfWayWhy: 'In best-effort broadcast, receivers do not relay messages.',
  upWhy: (up: number) => `${counted(up, 'node is', 'nodes are')} up.`,
};
