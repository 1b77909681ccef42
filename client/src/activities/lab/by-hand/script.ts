import type { NodeId, Observation } from '@quorate/protocols/core';
import { QuorateError } from '../../../api/error.js';
import type { StartOptions } from '../../../api/types.js';
import { requireControl } from '../../../cluster/cluster.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { without } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import { areConnected, setUpSpeed } from '../../stage/start.js';
import type { RoundContext } from '../lab.js';
import { clearBreakpoints } from '../round-parts.js';
import type { NodeState } from './node-figure.js';
import { type Alias, getAlias, type Message, ScriptedRun, type Turn } from './scripted-run.js';

export type NameOf = (node: Alias) => string;

export type Decision = {
  /** What has happened to the node. */
  readonly sentence: string;
  readonly question: string;
  readonly choices: { readonly [id: string]: string };
  /** The right choice. Derive it from the turn, so that it is what the node really did. */
  readonly answer: string;
  /** Shown after a wrong choice. */
  readonly rule: string;
  /** Shown after the right choice. */
  readonly reason: string;
};

/** The decisions that the players make at the same time. */
export type ScriptStep<State> = {
  /** Steps the nodes, and returns the turns to ask about. Their answers can be delivered from the next step on. */
  play(run: ScriptedRun): Promise<Turn | readonly Turn[]>;
  decide(turn: Turn<State>, nameOf: NameOf): Decision;
  /** Returns the sentence for those who have no decision. */
  story(nameOf: NameOf): string;
};

/** What a protocol supplies for a round by hand. */
export type Script<State> = {
  readonly protocol: string;
  readonly nodeCount: number;
  readonly options?: StartOptions['options'];
  /** Returns the few fields that the screens need, as JSON. They are stored in the round's facts. */
  readState(observation: Observation): State;
  describeNode(state: State, node: Alias, nameOf: NameOf): NodeState;
  /** Returns undefined for a message that is neither recorded nor drawn. */
  describeMessage(message: Message, nameOf: NameOf): Pick<Arrow, 'label' | 'tone'> | undefined;
  /** Returns every `rule` of the steps' decisions, in a fixed order. The teacher sees how many players broke each. */
  listRules(): readonly string[];
  /** Stages the round's initial state. If the protocol assigns the roles, it returns the nodes in their order. */
  prepare?(run: ScriptedRun): Promise<readonly NodeId[] | undefined>;
  readonly steps: { readonly [name: string]: ScriptStep<State> };
};

/** The turns of a step, and each node's state afterwards. Null stands for a node that is down. */
export type Scene<State> = {
  readonly turns: readonly Turn<State>[];
  readonly states: readonly (State | null)[];
};

export type ScriptFacts = {
  readonly nodes: readonly NodeId[];
  /** The spares of the latest step. */
  readonly spares?: readonly NodeId[];
  /** Number of steps that the nodes have played. */
  readonly played: number;
  /** The latest step's `Scene`, as JSON. A reloaded page needs no trace to show it. */
  readonly scene: string;
  readonly deciders: readonly Alias[];
  /** Changes if the run has been disturbed since that step, or if a page has begun the next one. */
  readonly fingerprint: string;
};

/**
 * Releases the answers of the previous step, and plays a step with its answers held. If a node has restarted or left,
 * or an earlier try has failed, it first replays the earlier steps in a new run.
 */
export async function playStep<State>(
  script: Script<State>,
  step: ScriptStep<State>,
  { stage, players, spares, facts }: RoundContext<ScriptFacts>,
): Promise<ScriptFacts> {
  const steps = Object.values(script.steps);
  const earlier = steps.slice(0, steps.indexOf(step));
  // Another holder's spares have the same names, so each takes the place of its namesake.
  const successors = facts.nodes.map((node) => spares.find((_, i) => facts.spares?.[i] === node) ?? node);
  const unused = [...without(players, ...successors)];
  const nodes = successors.flatMap((node) => (players.includes(node) ? node : (unused.shift() ?? [])));
  const current = new ScriptedRun(stage, nodes);
  const isIntact = stage.status.paused && getFingerprint(script, current) === facts.fingerprint;
  const run = isIntact ? current : await startRun(script, stage, nodes);
  const incarnations = listIncarnations(run);
  if (!isIntact) for (const each of earlier) await each.play(run);
  await stage.until(() => areConnected(stage, nodes));
  await clearBreakpoints(stage);
  await stage.hold({ event: 'send' });

  const isDrawn = (message: Message) => script.describeMessage(message, String) !== undefined;
  const turns = [await step.play(run)].flat().map(({ node, before, after, received, sent }) => ({
    node,
    before: script.readState(before),
    after: script.readState(after),
    received: received.filter(isDrawn),
    sent: sent.filter(isDrawn),
  }));
  if (listIncarnations(run) !== incarnations)
    throw new QuorateError('unreachable', 'A node restarted during the step.');
  return {
    nodes: run.nodes,
    spares,
    played: earlier.length + 1,
    scene: JSON.stringify({ turns, states: readStates(script, run) } satisfies Scene<State>),
    deciders: turns.map(({ node }) => node),
    fingerprint: getFingerprint(script, run),
  };
}

async function startRun<State>(script: Script<State>, stage: Stage, voters: readonly NodeId[]) {
  await stage.stop();
  await stage.setSpeed(setUpSpeed);
  await stage.start({ protocol: script.protocol, voters, options: script.options ?? {} });
  await stage.pause();
  await stage.until(() => voters.every((node) => stage.observe(node)) && areConnected(stage, voters));
  return new ScriptedRun(stage, (await script.prepare?.(new ScriptedRun(stage, voters))) ?? voters);
}

function readStates<State>(script: Script<State>, run: ScriptedRun): Scene<State>['states'] {
  return run.nodes.map((_, i) => {
    const observation = run.observe(getAlias(i));
    return observation === undefined ? null : script.readState(observation);
  });
}

function listIncarnations({ stage, nodes }: ScriptedRun): string {
  return nodes.map((node) => stage.findIncarnation(node)).join();
}

function getFingerprint<State>(script: Script<State>, run: ScriptedRun): string {
  const { cluster, status } = run.stage;
  const holds = requireControl(cluster)
    .breakpoints.list()
    .map(({ id }) => id);
  return JSON.stringify([status.run, holds, listIncarnations(run), readStates(script, run)]);
}
