import { num } from './sentence.js';

/** The story of a broadcast, in English. Names and words come marked already. */
export const broadcastStoryEn = {
  /** On the line of moments. */
  allHaveShort: (text: string) => `all have ${text}`,
  said: (by: string, text: string) => `${by} said “${text}” to all.`,
  nothing: 'Nobody has said anything yet.',
  nothingWhy: 'A broadcast is addressed to every node.',
  spreads: (text: string, has: number, of: number) =>
    `${num(has)} of ${num(of)} ${has === 1 ? 'has' : 'have'} “${text}”.`,
  /** By the protocol's name. */
  spreadsWhy: {
    'best-effort': (by: string) => `${by} sends it directly to every node.`,
    reliable: (by: string) => `${by} sends it directly to every node.`,
    gossip: (by: string) => `${by} has told a few, who tell others.`,
  } as { readonly [protocol: string]: (by: string) => string },
  leftBehind: (by: string, text: string, has: number, of: number) =>
    `${by} has crashed, and ${num(has)} of ${num(of)} ${has === 1 ? 'has' : 'have'} “${text}”.`,
  leftBehindWhy: {
    'best-effort': 'Only what is on its way still comes.',
    reliable: 'Those who have it pass it on.',
    gossip: 'Those who have it pass it on.',
  } as { readonly [protocol: string]: string },
  allHave: (text: string) => `All have “${text}”.`,
  allHaveWhy: (by: string, of: number) => `${by} said it, and ${num(of)} are up.`,
  halfWay: (by: string, text: string, has: number, lacking: number) =>
    `${by} crashed mid-broadcast: ${num(has)} delivered “${text}”, ${num(lacking)} ${lacking === 1 ? 'has' : 'have'} not.`,
  halfWayWhy: 'Nobody else passes it on.',
  upWhy: (up: number) => `${num(up)} are up.`,
};
