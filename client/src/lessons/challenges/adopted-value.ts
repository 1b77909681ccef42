import type { Challenge } from './challenge.js';
import {
  createIsolationFaults,
  findLastEvent,
  fireAndForget,
  isolateNode,
  startProtocol,
} from './helpers.js';

const pace = 1 / 20;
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
export const adoptedValueChallenge: Challenge = {
  tabs: 6,
  setUp: async (sim) => {
    const { host } = sim;
    const [first, holder, ...rest] = await startProtocol(sim, 'paxos', { askMs });
    if (first === undefined || holder === undefined) throw new RangeError('expected five voters');
    await sim.waitFor(host.quorate.pace.set(pace));
    await fireAndForget(first.quorate.propose('red'));
    sim.advanceUntil(() => first.quorate.status().role === 'proposing');
    await sim.waitFor(host.quorate.faults.set(createIsolationFaults(sim, [first, holder])));
    sim.advanceUntil(() => (holder.quorate.status().lastIndex ?? 0) > 0);
    for (const { id } of [first, holder]) await sim.waitFor(host.quorate.crash(id));
    sim.advance(1_000);
    return [holder, ...rest, first];
  },
  moves: [
    {
      name: 'proposeBlue',
      durationMs: 500,
      play: (_sim, [, one]) => fireAndForget(one?.quorate.propose('blue') ?? Promise.resolve()),
    },
    {
      name: 'restart',
      durationMs: 100,
      play: (sim, [holder]) => sim.waitFor(sim.host.quorate.restart(holder?.id)),
    },
    { name: 'isolate', durationMs: 0, play: (sim, [, , other]) => isolateNode(sim, other) },
    {
      name: 'heal',
      durationMs: 100,
      play: (sim, [holder]) =>
        sim.waitFor(
          sim.host.quorate.faults.set([{ kind: 'delay', from: holder?.id ?? '', to: '*', ms: extraDelayMs }]),
        ),
    },
  ],
  evaluate: (sim, actors) => {
    const events = sim.host.quorate.trace();
    const chosen = events.find((event) => event.type === 'note' && event.code === 'chosen');
    if (chosen?.type !== 'note') {
      const isAsking = actors.some(({ quorate }) => quorate.status().role === 'preparing');
      if (!isAsking) return { state: 'open', reason: null };
      const decisiveEvent = findLastEvent(sim, (event) => event.type === 'note' && event.code === 'promised');
      return { state: 'open', reason: 'noQuorum', decisiveEvent };
    }
    const free = events.findLast(
      (event) =>
        event.type === 'note' &&
        (event.code === 'value-free' || event.code === 'value-bound') &&
        event.data['ballot'] === chosen.data['ballot'],
    );
    const decisiveEvent = free === undefined ? undefined : { event: free, nodes: [free.node] };
    return chosen.data['value'] === 'red'
      ? { state: 'solved', reason: 'bound', decisiveEvent }
      : { state: 'lost', reason: 'free', decisiveEvent };
  },
};
