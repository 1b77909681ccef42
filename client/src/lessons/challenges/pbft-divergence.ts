import type { SimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../cluster/simulated-room/virtual-tab.js';
import type { Challenge } from './challenge.js';
import {
  findFirstDelivery,
  findLastDelivery,
  fireAndForget,
  isLeader,
  isNodeRunning,
  startProtocol,
} from './helpers.js';

/**
 * PBFT challenge: make two correct replicas diverge. One faulty replica out of four is tolerated, so it takes
 * two.
 */
export const pbftDivergenceChallenge: Challenge = {
  tabs: 5,
  shows: 'deliveries',
  setUp: async (sim) => {
    const { host } = sim;
    const voters = await startProtocol(sim, 'pbft');
    // Open each client's session first, so that later log entries are the messages themselves.
    for (const { quorate } of voters) await sim.waitFor(quorate.broadcast('hello'));
    sim.advance(1_000);
    const first = voters.findIndex(isLeader);
    const actors = [...voters.slice(first), ...voters.slice(0, first)];
    await sim.waitFor(host.quorate.crash(actors[1]?.id));
    sim.advance(1_000);
    return actors;
  },
  moves: [
    { name: 'leaderEquivocates', durationMs: 0, play: (sim, [leader]) => makeEquivocate(sim, leader) },
    { name: 'otherEquivocates', durationMs: 0, play: (sim, [, other]) => makeEquivocate(sim, other) },
    {
      name: 'restart',
      durationMs: 300,
      play: (sim, [, other]) => sim.waitFor(sim.host.quorate.restart(other?.id)),
    },
    {
      name: 'submitTwo',
      durationMs: 1_000,
      play: async (_sim, [, , ...correct]) => {
        const words = ['tea', 'pizza'];
        for (const [i, { quorate }] of correct.entries())
          await fireAndForget(quorate.broadcast(words[i] ?? ''));
      },
    },
  ],
  evaluate: (sim, [, other, ...correct]) => {
    const [one = [], two = []] = correct.map((tab) => deliveriesAt(sim, tab));
    const event = one.find(
      (delivery, i) => two[i] !== undefined && messageKey(two[i]) !== messageKey(delivery),
    );
    if (event !== undefined)
      return { state: 'solved', reason: 'diverged', decisiveEvent: { event, nodes: [] } };
    const { byzantineNodes } = sim.host.quorate.room();
    const isDelivered = findFirstDelivery(sim, 'tea') !== undefined;
    // Making a node Byzantine produces no trace event, so there is nothing to point to before the first
    // delivery.
    const decisiveEvent = isDelivered ? findLastDelivery(sim) : undefined;
    if (byzantineNodes.length === 1) return { state: 'open', reason: 'oneByzantine', decisiveEvent };
    if (byzantineNodes.length === 2)
      return one.length === two.length
        ? { state: 'open', reason: 'twoByzantine' }
        : { state: 'open', reason: 'isBehind', decisiveEvent: findLastDelivery(sim) };
    if (isDelivered) return { state: 'open', reason: 'noByzantine', decisiveEvent };
    return { state: 'open', reason: other !== undefined && isNodeRunning(sim, other) ? null : 'isDown' };
  },
};

/** Makes a node equivocate. Does nothing if the node has crashed. */
async function makeEquivocate(sim: SimulatedRoom, tab: VirtualTab | undefined): Promise<void> {
  if (tab !== undefined && isNodeRunning(sim, tab))
    await sim.waitFor(sim.host.quorate.byzantine.add(tab.id, 'equivocating'));
}

/** Returns a node's delivery events, in order. */
function deliveriesAt({ host }: SimulatedRoom, { id }: VirtualTab) {
  return host.quorate
    .trace()
    .flatMap((event) =>
      event.type === 'delivery' && event.instance === 'server' && event.node === id ? [event] : [],
    );
}

function messageKey({ origin, preview }: { readonly origin: string; readonly preview: string }): string {
  return `${origin} ${preview}`;
}
