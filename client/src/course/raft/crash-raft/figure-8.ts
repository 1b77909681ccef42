import type { NodeId } from '@quorate/protocols/core';
import { defineRound, type RoundContext } from '../../../activities/lab/lab.js';
import { defineRoundText } from '../../../activities/lab/prose.js';
import {
  clearBreakpoints,
  findEntryEpoch,
  findSummary,
  isIsolated,
  labSpeed,
  listDown,
  listStates,
  offerMoves,
} from '../../../activities/lab/round-parts.js';
import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { getTerm, startElection } from '../elections.js';
import { electRival, startWithUnsentEntry } from '../figure-8/lesson.js';
import prose from './en.md';
import { text } from './text.js';

/** At index 1, `first` has pizza from `oldTerm`, and `rival` has tea from `rivalTerm`. */
export type Figure8Facts = NamedFacts<
  'pizza' | 'tea' | 'first' | 'voter' | 'rival' | 'node',
  'oldTerm' | 'rivalTerm'
>;

type Context = RoundContext<Figure8Facts>;

function listTimeoutMoves({ stage }: Context, node: NodeId) {
  if (findSummary(stage, node)?.observation.leader === node) return [];
  const play = async (): Promise<void> => {
    // A timer can be fired only during a pause.
    try {
      await startElection(stage, node);
    } finally {
      await stage.resume();
    }
  };
  return offerMoves(stage, [{ name: 'timeOut', node, label: text.value.timeOut, play }]);
}

function remarkOnNeeded({ stage }: Context, needed: readonly NodeId[]) {
  const down = needed.find((node) => listDown(stage).includes(node));
  const node = down ?? needed.find((each) => isIsolated(stage, each));
  return node !== undefined && { name: node === down ? 'down' : 'cut', facts: { node } };
}

/** Ends the round once the old entry has been overwritten, or the rival can no longer overwrite it. */
function checkFate(context: Context) {
  const { first, rival, oldTerm, rivalTerm } = context.facts;
  const states = listStates(context);
  const overwritten = states.find((state) => state.node !== rival && findEntryEpoch(state, 1) === rivalTerm);
  if (overwritten !== undefined) return { verdict: 'overwritten', facts: { node: overwritten.node } };
  const copies = states.filter((state) => state.node !== first && findEntryEpoch(state, 1) === oldTerm);
  const isProtected = copies.some(
    (state) => state.leader === first && findEntryEpoch(state, state.lastIndex) === state.epoch,
  );
  if (isProtected) return { verdict: 'protected' };
  return copies.some(({ node }) => node === rival) && { verdict: 'rivalRepaired' };
}

/** The group plays parts (c) and (d) of the Raft paper's Figure 8 with three voters. Further members are clients. */
export const figure8 = defineRound<Figure8Facts>({
  text: defineRoundText(prose, 'figure8'),
  effort: { taps: 11, waitSeconds: 6 },
  answer: 'depends',
  isOptional: true,
  async setUp(stage, players) {
    const { pizza, tea } = exampleValues.value;
    stage.formerVoters = players;
    const nodes = await startWithUnsentEntry(stage);
    const [first, voter, rival] = nodes;
    const oldTerm = getTerm(stage, first);
    await electRival(stage, nodes);
    const rivalTerm = getTerm(stage, rival);
    await stage.crash(rival);
    await stage.setSpeed(labSpeed);
    // In the paper the rival stays down, but a reload would restart it.
    await stage.hold({ event: 'send', kind: 'AppendEntries', minEntries: 1, to: [rival] }, [first]);
    await stage.restart(first, rival);
    await stage.resume();
    await stage.untilEach(nodes, (node) => stage.observe(node)?.role === 'follower');
    return { pizza, tea, first, voter, rival, oldTerm, rivalTerm };
  },
  goals: {
    replicate: {
      needsQuorum: true,
      moves: (context) => listTimeoutMoves(context, context.facts.first),
      remark: (context) => remarkOnNeeded(context, [context.facts.first, context.facts.voter]),
      check: (context) => {
        const { voter, oldTerm } = context.facts;
        if (listStates(context).some((state) => state.node === voter && findEntryEpoch(state, 1) === oldTerm))
          return {};
        const fate = checkFate(context);
        return fate !== false && fate.verdict === 'overwritten' ? { ...fate, verdict: 'rivalFirst' } : fate;
      },
    },
    challenge: {
      needsQuorum: true,
      moves: (context) => listTimeoutMoves(context, context.facts.rival),
      remark: (context) => remarkOnNeeded(context, [context.facts.rival, context.facts.voter]),
      check: checkFate,
    },
  },
  finish: ({ stage }) => clearBreakpoints(stage),
  verdicts: {
    overwritten: 'solved',
    protected: 'unreachable',
    rivalRepaired: 'unreachable',
    rivalFirst: 'unreachable',
  },
});
