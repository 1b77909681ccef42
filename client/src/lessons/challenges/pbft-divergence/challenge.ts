import type { NodeId } from '@quorate/shared/core';
import type { Nodes } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import type { Challenge } from '../challenge.js';
import { findFirstDelivery, findLastDelivery } from '../common/find-events.js';
import { openClientSessions, startPbft } from '../common/set-up.js';
import { text } from './text.js';

/**
 * PBFT challenge: make two correct replicas diverge. One faulty replica out of four is tolerated, so it takes
 * two.
 */
export const pbftDivergenceChallenge: Challenge<Nodes<4>> = {
  text,
  nodeCount: 5,
  shows: 'deliveries',
  setUp: async (stage) => {
    const actors = await startPbft(stage);
    await openClientSessions(stage, ...stage.status.voters);
    await stage.crash(actors[1]);
    await stage.sleep(1_000);
    return actors;
  },
  moves: [
    { name: 'leaderEquivocates', durationMs: 0, play: (stage, [leader]) => makeEquivocate(stage, leader) },
    { name: 'otherEquivocates', durationMs: 0, play: (stage, [, other]) => makeEquivocate(stage, other) },
    {
      name: 'restart',
      durationMs: 300,
      play: (stage, [, other]) => stage.restart(other),
    },
    {
      name: 'submitTwo',
      durationMs: 1_000,
      play: (stage, [, , one, two], { tea, pizza }) => {
        stage.beginSubmit(one, tea);
        stage.beginSubmit(two, pizza);
      },
    },
  ],
  evaluate: (stage, [, other, ...correct], { tea }) => {
    const [one = [], two = []] = correct.map((node) => deliveriesAt(stage, node));
    const event = one.find(
      (delivery, i) => two[i] !== undefined && messageKey(two[i]) !== messageKey(delivery),
    );
    if (event !== undefined)
      return { state: 'solved', reason: 'diverged', decisiveEvent: { event, nodes: [] } };
    const byzantineNodes = stage.cluster.byzantineNodes.value;
    const isDelivered = findFirstDelivery(stage, tea) !== undefined;
    // Making a node Byzantine produces no trace event, so there is nothing to point to before the first
    // delivery.
    const decisiveEvent = isDelivered ? findLastDelivery(stage) : undefined;
    if (byzantineNodes.length === 1) return { state: 'open', reason: 'oneByzantine', decisiveEvent };
    if (byzantineNodes.length === 2) return { state: 'open', reason: 'twoByzantine' };
    if (isDelivered) return { state: 'open', reason: 'noByzantine', decisiveEvent };
    return { state: 'open', reason: stage.isUp(other) ? null : 'isDown' };
  },
};

/** Makes a node equivocate. Does nothing if the node has crashed. */
async function makeEquivocate(stage: Stage, node: NodeId): Promise<void> {
  if (stage.isUp(node)) await stage.control(({ byzantine }) => byzantine.add(node, 'equivocating'));
}

/** Returns a node's delivery events, in order. */
function deliveriesAt(stage: Stage, node: NodeId) {
  return stage
    .events()
    .flatMap((event) =>
      event.type === 'delivery' && event.instance === 'server' && event.node === node ? [event] : [],
    );
}

function messageKey({ origin, preview }: { readonly origin: string; readonly preview: string }): string {
  return `${origin} ${preview}`;
}
