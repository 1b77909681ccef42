import type { NodeId } from '@quorate/shared/core';
import { defineQuiz, type NextValue, type QuizCase } from '../../../activities/quiz/quiz.js';
import { createOneWayCuts, hold, type Link, submit } from '../../../activities/quiz/set-up.js';
import type { Nodes } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { startBroadcastRun, textbookReliableBroadcast, untilSuspected } from '../set-up.js';
import { captureDelivery, captureRelay } from './situation.js';
import { text } from './text.js';

/** The quiz's nodes, of which the learner plays the first, and the source of the values to broadcast. */
type Roles = { readonly nodes: Nodes<5>; readonly nextValue: NextValue };

const options = { ...textbookReliableBroadcast, fifo: true, retransmitMs: 200 };

/** Time for a message to arrive and be handled in slow motion, in cluster ms. */
const arrivalMs = 80;

async function setUp(stage: Stage, nextValue: NextValue): Promise<Roles> {
  const nodes = await startBroadcastRun(stage, 'reliable', 5, options);
  await stage.hold({ event: 'timeout', timer: 'retransmit' });
  return { nodes, nextValue };
}

const direct = (from: NodeId, to: NodeId): Link => ({ kind: 'Broadcast', from, to });
const relayed = (from: NodeId, to: NodeId): Link => ({ kind: 'Relay', from, to });

/** Broadcasts a value that one node misses, and waits until it is old enough for `retransmit` to resend it. */
async function submitLost(stage: Stage, from: NodeId, to: NodeId, value: string): Promise<void> {
  await stage.setFaults(createOneWayCuts(from, to));
  await submit(stage, from, value);
  await stage.setFaults([]);
  await stage.runFor(options.retransmitMs);
}

function retransmit(stage: Stage, node: NodeId): Promise<void> {
  return stage.fireTimer(node, 'retransmit');
}

/**
 * Records how a node handles a broadcast that overtakes an earlier, lost one. The lost one is then
 * retransmitted, which reveals whether the node buffered or dropped the newer one.
 */
function captureOvertaking(stage: Stage, from: NodeId, to: NodeId, value: string) {
  return captureDelivery(stage, direct(from, to), async () => {
    stage.beginSubmit(from, value);
    await stage.runFor(arrivalMs);
    await retransmit(stage, from);
  });
}

/** Crashes a node, and runs until all others suspect it. */
async function crashAndDetect(stage: Stage, node: NodeId): Promise<void> {
  await stage.crash(node);
  await stage.resume();
  await untilSuspected(stage, node);
  await stage.pause();
}

const cases = {
  duplicate: async (stage, { nodes: [me, a, b, c, d], nextValue }) => {
    await submit(stage, b, nextValue());
    await submit(stage, a, nextValue());
    const relay = await hold(stage, 'Relay', b, me);
    await stage.hold({ event: 'send', kind: 'Relay' }, [me, c, d]);
    await crashAndDetect(stage, a);
    return captureDelivery(stage, relayed(b, me), relay.release);
  },

  sameValue: async (stage, { nodes: [me, a, b], nextValue }) => {
    const value = nextValue();
    await submit(stage, a, value);
    await submit(stage, b, nextValue());
    return captureDelivery(stage, direct(a, me), () => stage.beginSubmit(a, value));
  },

  gap: async (stage, { nodes: [me, a, b], nextValue }) => {
    await submit(stage, a, nextValue());
    await submit(stage, b, nextValue());
    await submit(stage, b, nextValue());
    await submitLost(stage, a, me, nextValue());
    return captureOvertaking(stage, a, me, nextValue());
  },

  gapRemains: async (stage, { nodes: [me, a, b], nextValue }) => {
    await submit(stage, b, nextValue());
    await submitLost(stage, a, me, nextValue());
    await submit(stage, a, nextValue());
    return captureOvertaking(stage, a, me, nextValue());
  },

  fillsGap: async (stage, { nodes: [me, a], nextValue }) => {
    await submit(stage, a, nextValue());
    await submitLost(stage, a, me, nextValue());
    await submit(stage, a, nextValue());
    return captureDelivery(stage, direct(a, me), () => retransmit(stage, a));
  },

  answerFirst: async (stage, { nodes: [me, a, b], nextValue }) => {
    await submit(stage, b, nextValue());
    await submitLost(stage, a, me, nextValue());
    return captureDelivery(stage, direct(b, me), () => stage.beginSubmit(b, nextValue()));
  },

  originTrusted: async (stage, { nodes: [me, a, b], nextValue }) => {
    await crashAndDetect(stage, b);
    return captureRelay(stage, direct(a, me), () => stage.beginSubmit(a, nextValue()));
  },

  originSuspected: async (stage, { nodes: [me, a, b, c, d], nextValue }) => {
    await hold(stage, 'Broadcast', a, me, c, d);
    await hold(stage, 'Relay', b, c, d);
    const relay = await hold(stage, 'Relay', b, me);
    await submit(stage, a, nextValue());
    await crashAndDetect(stage, a);
    return captureRelay(stage, relayed(b, me), relay.release);
  },
} satisfies { readonly [name: string]: QuizCase<Roles> };

/** A quiz in which the student plays a node in FIFO reliable broadcast (Cachin et al., sections 3.3 and 3.9). */
export const broadcastQuiz = defineQuiz({
  text,
  setUp,
  cases,
  rules: {
    noDuplication: [['duplicate'], ['sameValue']],
    relay: [['originTrusted'], ['originSuspected']],
    fifo: [['gap'], ['gapRemains'], ['fillsGap']],
    causal: [['answerFirst']],
  },
});
