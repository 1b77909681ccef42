import { assert, type NodeId } from '@quorate/protocols/core';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { useRoster } from '../../../workbench/stores/index.js';
import { stripTerms } from '../../glossary/terms.js';
import { without } from '../../stage/nodes.js';
import type { Round, RoundContext, RoundViewProps } from '../lab.js';
import { byHandText } from '../text.js';
import { HandFigure } from './ByHand.js';
import { drawAllNodes, drawOwnNode, type NamedNode } from './node-figure.js';
import { playStep, type Scene, type Script, type ScriptFacts, type ScriptStep } from './script.js';
import { type Alias, getAlias, type Message, type Turn } from './scripted-run.js';
import type { StepByHand, Task, Viewer } from './task.js';

type Context = RoundContext<ScriptFacts>;

/** Returns the parts of a round in which the players decide what their nodes answer. */
export function createRoundByHand<State>(
  script: Script<State>,
): Pick<Round<ScriptFacts>, 'minPlayers' | 'setUp' | 'listRules' | 'goals' | 'Result'> {
  const createStep = (step: ScriptStep<State>, index: number): StepByHand<Context> => ({
    staging: {
      isDue: ({ facts }) => facts.played !== index + 1,
      run: (context) => playStep(script, step, context),
    },
    listDeciders: (context) =>
      context.players.filter((player) =>
        [context.facts.deciders].flat().includes(getOwnNode(context, player)),
      ),
    listTasks(context, { self, nameOf }) {
      const { turns, createTask } = readScene(script, context.facts, nameOf);
      const isOwn = (node: Alias) =>
        context.stage.cluster.hasSharedClock || (self !== null && node === getOwnNode(context, self));
      return turns.filter(({ node }) => isOwn(node)).map((turn) => createTask(step, turn));
    },
    listAnswers(context, { nameOf }, players) {
      const { turns, getName } = readScene(script, context.facts, nameOf);
      const played = players.map((player) => getOwnNode(context, player));
      return turns
        .filter(({ node }) => played.includes(node))
        .map((turn) => {
          const { choices, answer, reason } = step.decide(turn, getName);
          return byHandText.value.answer(getName(turn.node), choices[answer] ?? answer, reason);
        });
    },
    describe(context, { self, nameOf }) {
      const { nodes, getName, drawInboxes } = readScene(script, context.facts, nameOf);
      const own = nodes.find(({ id }) => self !== null && id === getOwnNode(context, self));
      const sentence = step.story(getName);
      if (own !== undefined) return { sentence, figure: drawOwnNode(own, nodes) };
      return { sentence, figure: context.facts.played === index + 1 ? drawInboxes() : drawAllNodes(nodes) };
    },
  });
  function Result({ facts }: RoundViewProps<ScriptFacts>) {
    const roster = useRoster();
    return (
      <HandFigure figure={drawAllNodes(readScene(script, facts, (node) => roster.nameOf(node)).nodes)} />
    );
  }
  const goals = Object.entries(script.steps).map(
    ([name, step], i) => [name, { byHand: createStep(step, i) }] as const,
  );
  return {
    minPlayers: script.nodeCount,
    setUp: async (_, players) => ({
      nodes: players.slice(0, script.nodeCount),
      scene: JSON.stringify({ turns: [], states: [] }),
    }),
    listRules: () => script.listRules().map(stripTerms),
    goals: Object.fromEntries(goals),
    Result,
  };
}

/** Returns the node for which a player decides. A player whose own node is not a voter joins one that is. */
function getOwnNode({ players, facts }: Context, player: NodeId): Alias {
  // The driver calls this too, so it must not throw if a modified tab has recorded other facts.
  const nodes = [facts.nodes].flat();
  return getAlias([...nodes, ...without(players, ...nodes)].indexOf(player) % nodes.length);
}

function readScene<State>(script: Script<State>, facts: ScriptFacts, nameOf: Viewer['nameOf']) {
  const { turns, states }: Scene<State> = JSON.parse(facts.scene);
  const getName = (alias: Alias) => nameOf(facts.nodes.find((_, i) => getAlias(i) === alias) ?? alias);
  const describe = (id: Alias, state: State | null | undefined): NamedNode => ({
    id,
    name: getName(id),
    ...(state ? script.describeNode(state, id, getName) : {}),
  });
  const nodes = facts.nodes.map((_, i) => describe(getAlias(i), states[i]));
  const listArrows = (messages: readonly Message[], fate: Arrow['fate']): readonly Arrow[] =>
    messages.map((message, i) => ({
      ...message,
      id: String(i),
      fate,
      ...script.describeMessage(message, getName),
    }));
  const createTask = (step: ScriptStep<State>, turn: Turn<State>): Task => {
    const { sentence, question, choices, answer, rule, reason } = step.decide(turn, getName);
    assert(answer in choices, `the answer "${answer}" is not a choice of "${question}"`);
    const brokenRule = script.listRules().indexOf(rule);
    assert(brokenRule >= 0, `listRules lacks "${rule}"`);
    // Only the last message to each node is drawn, because a new PBFT primary sends four.
    const answers = [...new Map(turn.sent.map((message) => [message.to, message])).values()];
    const [received, sent] = [listArrows(turn.received, 'delivered'), listArrows(answers, 'ready')];
    const after = drawOwnNode(describe(turn.node, turn.after), nodes, sent.length > 0 ? sent : received);
    return {
      sentence,
      question,
      figure: drawOwnNode(describe(turn.node, turn.before), nodes, received),
      choices,
      getFeedback: (choice) =>
        choice === answer
          ? { isCorrect: true, text: reason, figure: after }
          : { isCorrect: false, text: rule, brokenRule },
    };
  };
  // The states after the step would give the answers away.
  const drawInboxes = () =>
    drawAllNodes(
      nodes.map(({ id }, i) => describe(id, turns.find(({ node }) => node === id)?.before ?? states[i])),
      listArrows(
        turns.flatMap(({ received }) => received),
        'delivered',
      ),
    );
  return { turns, nodes, getName, createTask, drawInboxes };
}
