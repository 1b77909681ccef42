import { emptyDisk, type NodeId, type ProcessEvent } from '@quorate/protocols/core';
import { type GossipMessage, gossipServer, parseGossipOptions } from '@quorate/protocols/gossip';

export const trialNodeCount = 20;
export const sampleCount = 100;

export type GossipStatistics = {
  /** Number of runs in which every node delivered the message. */
  readonly completeRuns: number;
  /** Mean number of nodes that delivered it, including the sender. */
  readonly meanReached: number;
  readonly meanCopies: number;
};

/** Returns the options with which a node forwards a message to exactly `fanOut` of all its peers. */
export function createFanOutOptions(fanOut: number) {
  return { variant: 'fan-out', fanOutExtra: fanOut, fanOutMax: fanOut };
}

/** Broadcasts once in each of `sampleCount` clusters with different seeds. */
export function sampleGossip(fanOut: number): GossipStatistics {
  const runs = Array.from({ length: sampleCount }, (_, seed) => broadcastOnce(fanOut, seed));
  return {
    completeRuns: runs.filter(({ reached }) => reached === trialNodeCount).length,
    meanReached: runs.reduce((sum, { reached }) => sum + reached, 0) / sampleCount,
    meanCopies: runs.reduce((sum, { copies }) => sum + copies, 0) / sampleCount,
  };
}

/** Runs the protocol's state machines directly, because a hundred simulated clusters would take seconds. */
function broadcastOnce(fanOut: number, seed: number): { readonly reached: number; readonly copies: number } {
  const options = parseGossipOptions({ ...createFanOutOptions(fanOut), fanOutAmong: 'voters' });
  const voters = Array.from({ length: trialNodeCount }, (_, i) => `n${i}`);
  const states = new Map(
    voters.map((self, i) => [
      self,
      gossipServer.create({ self, run: 'sample', voters, options, seed: seed * voters.length + i }),
    ]),
  );
  const counts = { reached: 0, copies: 0 };
  const handle = (node: NodeId, event: ProcessEvent<GossipMessage>): void => {
    const state = states.get(node);
    if (state === undefined) throw new RangeError(`unknown node ${node}`);
    for (const effect of gossipServer.step(state, event)) {
      if (effect.type === 'persist') handle(node, { type: 'persisted', now: 0, write: effect.write });
      if (effect.type === 'indicate') counts.reached += 1;
      if (effect.type !== 'send') continue;
      counts.copies += 1;
      handle(effect.to, { type: 'deliver', now: 0, from: node, message: effect.message });
    }
  };
  for (const node of voters) handle(node, { type: 'start', now: 0, disk: emptyDisk });
  handle('n0', { type: 'propose', now: 0, request: 1, operation: new Uint8Array(1) });
  return counts;
}
