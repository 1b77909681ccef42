import type { Json } from '@quorate/protocols/commands';
import { type NodeId, type Observation, unreachable } from '@quorate/protocols/core';
import {
  ImpossibleStepError,
  type ObservableNodeState,
  type ScriptedAnswer,
  type ScriptedCluster,
} from '../src/index.js';
import { type NodeResolver, NoMatchingNodeError } from './node-resolver.js';
import type { ExpectedAnswer, ScriptCondition } from './steps.js';

/** The state against which conditions are evaluated. A request's answer is null until it arrives. */
export type ConditionEvaluationContext = {
  readonly cluster: ScriptedCluster;
  readonly resolver: NodeResolver;
  readonly answers: ReadonlyMap<string, ScriptedAnswer | null>;
};

/** Whether a condition holds, and a description of the actual state for failure messages. */
export type ConditionResult = { readonly holds: boolean; readonly found: string };

/**
 * Evaluates a condition against the current cluster. Throws an `ImpossibleStepError` if the condition is
 * invalid for this cluster.
 */
export function evaluateCondition(
  condition: ScriptCondition,
  context: ConditionEvaluationContext,
): ConditionResult {
  try {
    return evaluate(condition, context);
  } catch (error) {
    // A role such as `leader` may temporarily match no node. The condition is then false.
    if (error instanceof NoMatchingNodeError) return { holds: false, found: error.message };
    throw error;
  }
}

function evaluate(condition: ScriptCondition, context: ConditionEvaluationContext): ConditionResult {
  switch (condition.type) {
    case 'not': {
      const { holds, found } = evaluateCondition(condition.condition, context);
      return { holds: !holds, found };
    }
    case 'leads':
      return evaluateLeads(
        condition.among === null ? context.resolver.ids : context.resolver.resolve(condition.among),
        context,
      );
    case 'is': {
      const nodes = context.resolver.resolve(condition.nodes);
      return every(nodes, context, (view, id) => ({
        holds: isIn(condition.role, view),
        found: `${id} is ${roleOf(view)}`,
      }));
    }
    case 'follows': {
      const leader = context.resolver.resolveOne(condition.leader);
      return every(context.resolver.resolve(condition.nodes), context, ({ observation }, id) => ({
        holds: observation !== null && observation.leader === leader,
        found: `${id} follows ${observation?.leader ?? 'no leader'}`,
      }));
    }
    case 'has': {
      const { field, value } = condition;
      return every(context.resolver.resolve(condition.nodes), context, (view, id) => {
        const actual = view.observation === null ? undefined : fieldOf(view.observation, field);
        const found =
          actual === undefined ? `${id} is ${roleOf(view)}` : `${id} has ${field} ${actual ?? 'none'}`;
        return { holds: actual === value, found };
      });
    }
    case 'holds': {
      const { path, value, version } = condition;
      return every(context.resolver.resolveOrUp(condition.nodes), context, (view, id) => {
        const held = view.value(path);
        const isValue = held !== null && held.version > 0 && isSame(held.value, value);
        const holds = isValue && (version === null || held.version === version);
        return { holds, found: `${id} ${describeHeld(path, held)}` };
      });
    }
    case 'lacks': {
      const { path } = condition;
      return every(context.resolver.resolveOrUp(condition.nodes), context, (view, id) => {
        const held = view.value(path);
        return { holds: held?.version === 0, found: `${id} ${describeHeld(path, held)}` };
      });
    }
    case 'same':
      return evaluateSame(condition.what, context.resolver.resolveOrUp(condition.nodes), context);
    case 'answered':
      return evaluateAnswered(condition.request, condition.expected, context);
    case 'refused': {
      const answer = answerTo(condition.request, context);
      return { holds: answer?.ok === false, found: describeAnswerTo(condition.request, answer) };
    }
    default:
      return unreachable(condition);
  }
}

/** Formats the answer to a client request as text for a script's output. */
export function describeRequestAnswer(answer: ScriptedAnswer): string {
  if (!answer.ok) return `refused: ${answer.error}`;
  const { result } = answer;
  if (result === null) return 'accepted';
  if (!result.ok) {
    return `condition failed: ${result.reason}, ${JSON.stringify(result.value)} at version ${result.version}`;
  }
  switch (result.op) {
    case 'get':
      return result.version === 0 ? 'absent' : `${JSON.stringify(result.value)}, version ${result.version}`;
    case 'list':
      return result.paths.join(' ');
    case 'delete':
      return result.existed ? 'deleted' : 'not found';
    case 'propose':
      return `${JSON.stringify(result.value)} is chosen, proposed by ${result.by}`;
    default:
      return `version ${result.version}`;
  }
}

function every(
  nodes: readonly NodeId[],
  { cluster }: ConditionEvaluationContext,
  evaluateOne: (view: ObservableNodeState, id: NodeId) => ConditionResult,
): ConditionResult {
  const results = nodes.map((id) => evaluateOne(cluster.inspect(id), id));
  const failed = results.filter(({ holds }) => !holds);
  const reported = failed.length === 0 ? results : failed;
  return { holds: failed.length === 0, found: reported.map(({ found }) => found).join(', ') };
}

function evaluateLeads(among: readonly NodeId[], { resolver }: ConditionEvaluationContext): ConditionResult {
  const leaders = resolver.leaders().filter((id) => among.includes(id));
  return {
    holds: leaders.length > 0,
    found: `${leaders.length === 0 ? 'no node' : leaders.join(', ')} leads`,
  };
}

function roleOf({ up, observation }: ObservableNodeState): string {
  if (!up) return 'down';
  return observation?.role ?? 'starting';
}

function isIn(role: string, view: ObservableNodeState): boolean {
  return role === 'up' ? view.up : roleOf(view) === role;
}

const fields = ['epoch', 'leader', 'firstIndex', 'lastIndex', 'commitIndex', 'appliedIndex'] as const;

function fieldOf(observation: Observation, field: string): string | number | boolean | null {
  const known = fields.find((name) => name === field);
  if (known !== undefined) return observation[known];
  const value = observation.detail[field];
  if (value !== undefined) return value;
  const names = [...fields, ...Object.keys(observation.detail)].join(', ');
  throw new ImpossibleStepError(`nodes of this protocol have no ${field}: write ${names}`);
}

function describeHeld(path: string, held: ReturnType<ObservableNodeState['value']>): string {
  if (held === null) return 'is down';
  if (held.version === 0) return `has no ${path}`;
  return `has ${path} = ${JSON.stringify(held.value)} version ${held.version}`;
}

/** Compares values as JSON text. Key order matters, as it does on the wire. */
function isSame(a: Json, b: Json): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

function evaluateSame(
  what: 'log' | 'store',
  nodes: readonly NodeId[],
  { cluster }: ConditionEvaluationContext,
): ConditionResult {
  const views = nodes.map((id) => ({ id, ...cluster.inspect(id) }));
  // Each node compacts its log independently, so compare only the range that all of them still have.
  const fromIndex = Math.max(1, ...views.map(({ observation }) => observation?.firstIndex ?? 1));
  const summaries = views.map(({ id, observation, digest }) => {
    if (observation === null) return { id, summary: 'nothing: it is not running' };
    return { id, summary: what === 'store' ? (digest ?? 'nothing') : describeLog(observation, fromIndex) };
  });
  const holds = summaries.every(({ summary }) => summary === summaries[0]?.summary);
  return { holds, found: summaries.map(({ id, summary }) => `${id} holds ${summary}`).join('; ') };
}

/**
 * Describes a log as ranges of indices, each with the epoch (term) of its entries. By the Log Matching
 * property, equal descriptions mean equal logs.
 */
function describeLog({ lastIndex, logEpochs }: Observation, fromIndex: number): string {
  const runs = logEpochs.flatMap(([first, epoch], at) => {
    const last = (logEpochs[at + 1]?.[0] ?? lastIndex + 1) - 1;
    return last < fromIndex ? [] : [`${Math.max(first, fromIndex)} to ${last} of epoch ${epoch}`];
  });
  return runs.length === 0 ? `no entries beyond ${lastIndex}` : `entries ${runs.join(', ')}`;
}

function answerTo(request: string, { answers }: ConditionEvaluationContext): ScriptedAnswer | null {
  const answer = answers.get(request);
  if (answer !== undefined) return answer;
  throw new ImpossibleStepError(`no request is called ${request}: write as ${request} after one`);
}

function describeAnswerTo(request: string, answer: ScriptedAnswer | null): string {
  return answer === null
    ? `${request} is not answered`
    : `${request} is answered: ${describeRequestAnswer(answer)}`;
}

function evaluateAnswered(
  request: string,
  expected: ExpectedAnswer | null,
  context: ConditionEvaluationContext,
): ConditionResult {
  const answer = answerTo(request, context);
  const found = describeAnswerTo(request, answer);
  if (answer === null || !answer.ok) return { holds: false, found };
  const { result } = answer;
  if (expected === null) return { holds: true, found };
  if (result === null) return { holds: false, found };
  if (expected.kind === 'version') {
    return { holds: 'version' in result && result.version === expected.version, found };
  }
  const isValue =
    result.ok && (result.op === 'get' || result.op === 'propose') && isSame(result.value, expected.value);
  return { holds: isValue, found };
}
