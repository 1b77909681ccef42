import { type Nodes, takeNodes } from '../../stage/nodes.js';
import type { Challenge } from '../challenge.js';
import { findLastEvent } from '../common/find-events.js';
import { challengeSlowMotionSpeed, isolate, startProtocol } from '../common/set-up.js';
import { interruptProposal } from './script.js';
import { text } from './text.js';

/**
 * Extra latency of the only acceptor that has accepted a value. It makes that acceptor's promises arrive
 * last.
 */
const extraDelayMs = 100;
/** How long a Paxos node that knows of an accepted value waits before it completes that proposal itself. */
const askMs = 2_000;

/**
 * A Paxos exercise for students. One acceptor accepted a value, and then it and the proposer crashed. The
 * goal is to get that value chosen anyway.
 */
export const adoptedValueChallenge: Challenge<Nodes<5>> = {
  text,
  nodeCount: 6,
  setUp: async (stage, { red }) => {
    const [proposer, acceptor, one, other, last] = takeNodes(
      5,
      await startProtocol(stage, 'paxos', { askMs }),
    );
    await stage.setSpeed(challengeSlowMotionSpeed);
    await interruptProposal(stage, { value: red, proposer, acceptor, promisers: [one, other, last] });
    await stage.setFaults(stage.isolationFaults(proposer, acceptor));
    await stage.crash(acceptor);
    return [acceptor, one, other, last, proposer];
  },
  moves: [
    {
      name: 'proposeBlue',
      durationMs: 500,
      play: (stage, [, one], { blue }) => stage.beginSubmit(one, blue),
    },
    {
      name: 'restart',
      durationMs: 100,
      play: (stage, [holder]) => stage.restart(holder),
    },
    { name: 'isolate', durationMs: 0, play: (stage, [, , other]) => isolate(stage, other) },
    {
      name: 'heal',
      durationMs: 100,
      play: (stage, [holder]) =>
        stage.setFaults([{ kind: 'delay', from: holder, to: '*', ms: extraDelayMs }]),
    },
  ],
  evaluate: (stage, actors, { red }) => {
    const events = stage.events();
    const chosen = events.find((event) => event.type === 'note' && event.code === 'chosen');
    if (chosen?.type !== 'note') {
      const isAsking = actors.some((node) => stage.observe(node)?.role === 'preparing');
      if (!isAsking) return { state: 'open', reason: null };
      const decisiveEvent = findLastEvent(
        stage,
        (event) => event.type === 'note' && event.code === 'promised',
      );
      return { state: 'open', reason: 'noQuorum', decisiveEvent };
    }
    const free = events.findLast(
      (event) =>
        event.type === 'note' &&
        (event.code === 'value-free' || event.code === 'value-bound') &&
        event.data['ballot'] === chosen.data['ballot'],
    );
    const decisiveEvent = free === undefined ? undefined : { event: free, nodes: [free.node] };
    return chosen.data['value'] === red
      ? { state: 'solved', reason: 'bound', decisiveEvent }
      : { state: 'lost', reason: 'free', decisiveEvent };
  },
};
