import type { Nodes } from '../../stage/nodes.js';
import type { Challenge } from '../challenge.js';
import { findFirstDelivery, findLastCrash, findLastDelivery } from '../common/find-events.js';
import { openClientSessions, startPbft } from '../common/set-up.js';
import { text } from './text.js';

const faulty = 1;

/**
 * PBFT challenge: force view changes until the last replica in the rotation is the primary, and then commit a
 * request.
 */
export const primaryRotationChallenge: Challenge<Nodes<4>> = {
  text,
  nodeCount: 5,
  setUp: async (stage) => {
    const actors = await startPbft(stage);
    await openClientSessions(stage, ...stage.clients);
    return actors;
  },
  moves: [
    {
      name: 'crashLeader',
      durationMs: 300,
      play: (stage, actors) => stage.crash(...actors.filter((node) => stage.isLeader(node)).slice(0, 1)),
    },
    {
      name: 'restart',
      durationMs: 500,
      play: (stage, actors) => stage.restart(...actors.filter((node) => !stage.isUp(node))),
    },
    {
      name: 'submit',
      durationMs: 2_000,
      play: (stage, _, { tea }) => {
        for (const node of stage.clients) stage.beginSubmit(node, tea);
      },
    },
  ],
  evaluate: (stage, actors, { tea }) => {
    const last = actors[3];
    const down = actors.filter((node) => !stage.isUp(node)).length;
    let isLeading = false;
    let highestSequence = 0;
    for (const event of stage.events()) {
      if (event.node !== last || event.instance !== 'server') continue;
      if (event.type === 'role') isLeading = event.role === 'primary';
      if (event.type !== 'delivery') continue;
      // A restarted replica delivers earlier requests again, and those do not count.
      if (isLeading && event.sequence > highestSequence) return { state: 'solved', reason: 'rotated' };
      highestSequence = Math.max(highestSequence, event.sequence);
    }
    if (down === 0)
      return findFirstDelivery(stage, tea) === undefined
        ? { state: 'open', reason: null }
        : { state: 'open', reason: 'otherPrimary', decisiveEvent: findLastDelivery(stage) };
    const isLed = actors.some((node) => stage.isLeader(node));
    const reason = down > faulty ? 'twoAreDown' : isLed ? 'toleratesOne' : 'noTimeoutYet';
    return { state: 'open', reason, decisiveEvent: findLastCrash(stage) };
  },
};
