import { createLinkCutFaults } from '../../model/faults/partition-faults.js';
import type { Challenge } from './challenge.js';
import {
  findLastCrash,
  findLastDelivery,
  fireAndForget,
  groupDeliveriesByMessage,
  isNodeRunning,
} from './helpers.js';

/** Best-effort broadcast challenge: get a message delivered at some nodes but never at the others. */
export const partialBroadcastChallenge: Challenge = {
  tabs: 6,
  setUp: async (sim) => {
    const { host, tabs } = sim;
    await sim.waitFor(host.quorate.start({ protocol: 'best-effort', voters: tabs.map(({ id }) => id) }));
    sim.advance(1_000);
    return tabs.slice(1);
  },
  moves: [
    {
      name: 'cutHalf',
      durationMs: 0,
      play: (sim, [sender, , , ...rest]) =>
        sim.waitFor(
          sim.host.quorate.faults.set(
            createLinkCutFaults(
              [sender?.id ?? ''],
              [sim.host, ...rest].map(({ id }) => id),
            ),
          ),
        ),
    },
    {
      name: 'broadcast',
      durationMs: 300,
      play: (sim, [sender]) =>
        sender !== undefined && isNodeRunning(sim, sender)
          ? sim.waitFor(fireAndForget(sender.quorate.broadcast('hello')))
          : Promise.resolve(),
    },
    {
      name: 'crash',
      durationMs: 300,
      play: (sim, [sender]) => sim.waitFor(sim.host.quorate.crash(sender?.id)),
    },
    { name: 'heal', durationMs: 600, play: (sim) => sim.waitFor(sim.host.quorate.faults.clear()) },
  ],
  evaluate: (sim, [sender]) => {
    const all = sim.tabs.filter((tab) => tab !== sender);
    const have = [...groupDeliveriesByMessage(sim).values()].map(
      (ids) => all.filter(({ id }) => ids.has(id)).length,
    );
    const isGone = sender === undefined || !isNodeRunning(sim, sender);
    if (isGone && have.some((count) => count > 0 && count < all.length))
      return { state: 'solved', reason: 'senderCrashed' };
    const decisiveEvent = findLastDelivery(sim);
    if (decisiveEvent === undefined)
      return isGone
        ? { state: 'lost', reason: 'noneDelivered', decisiveEvent: findLastCrash(sim) }
        : { state: 'open', reason: null };
    if (isGone) return { state: 'lost', reason: 'allDelivered', decisiveEvent };
    return {
      state: 'open',
      reason: have.some((count) => count < all.length) ? 'willRetransmit' : 'allDelivered',
      decisiveEvent,
    };
  },
};
