import type { Challenge } from './challenge.js';
import {
  findFirstDelivery,
  findLastCrash,
  findLastDelivery,
  fireAndForget,
  isLeader,
  isNodeRunning,
  startProtocol,
} from './helpers.js';

const faulty = 1;

/**
 * PBFT challenge: force view changes until the last replica in the rotation is the primary, and then commit a
 * request.
 */
export const primaryRotationChallenge: Challenge = {
  tabs: 5,
  setUp: async (sim) => {
    const { host } = sim;
    const voters = await startProtocol(sim, 'pbft');
    await sim.waitFor(host.quorate.broadcast('hello'));
    sim.advance(1_000);
    const first = voters.findIndex(isLeader);
    return [...voters.slice(first), ...voters.slice(0, first)];
  },
  moves: [
    {
      name: 'crashLeader',
      durationMs: 300,
      play: (sim, actors) => {
        const leading = actors.find((tab) => isNodeRunning(sim, tab) && isLeader(tab));
        return leading === undefined ? Promise.resolve() : sim.waitFor(sim.host.quorate.crash(leading.id));
      },
    },
    {
      name: 'restart',
      durationMs: 500,
      play: async (sim, actors) => {
        for (const tab of actors)
          if (!isNodeRunning(sim, tab)) await sim.waitFor(sim.host.quorate.restart(tab.id));
      },
    },
    { name: 'submit', durationMs: 2_000, play: ({ host }) => fireAndForget(host.quorate.broadcast('tea')) },
  ],
  evaluate: (sim, actors) => {
    const last = actors.at(-1);
    const down = actors.filter((tab) => !isNodeRunning(sim, tab)).length;
    let isLeading = false;
    let highestSequence = 0;
    for (const event of sim.host.quorate.trace()) {
      if (event.node !== last?.id || event.instance !== 'server') continue;
      if (event.type === 'role') isLeading = event.role === 'primary';
      if (event.type !== 'delivery') continue;
      // A restarted replica delivers earlier requests again, and those do not count.
      if (isLeading && event.sequence > highestSequence) return { state: 'solved', reason: 'rotated' };
      highestSequence = Math.max(highestSequence, event.sequence);
    }
    if (down === 0)
      return findFirstDelivery(sim, 'tea') === undefined
        ? { state: 'open', reason: null }
        : { state: 'open', reason: 'otherPrimary', decisiveEvent: findLastDelivery(sim) };
    const isLed = actors.some((tab) => isNodeRunning(sim, tab) && isLeader(tab));
    const reason = down > faulty ? 'twoAreDown' : isLed ? 'toleratesOne' : 'noTimeoutYet';
    return { state: 'open', reason, decisiveEvent: findLastCrash(sim) };
  },
};
