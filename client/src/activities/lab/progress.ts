import { assert, getOwn, type NodeId } from '@quorate/shared/core';
import type { GroupAnswer } from '../../api/groups.js';
import { initialProgress, type LabProgress, type LabSetback, noAttempt } from '../../api/labs.js';
import { without } from '../stage/nodes.js';
import type { Lab, LabStep, Round, StepResult } from './lab.js';

/* Pure queries and transitions of a `LabProgress`. The transitions leave its revision unchanged. */

export { initialProgress };

/** Returns the current round, or the last one if the lab has fewer rounds. */
export function getRound({ rounds }: Lab, { round }: LabProgress): Round {
  const found = rounds[round - 1] ?? rounds.at(-1);
  if (found === undefined) throw new RangeError('The lab has no rounds.');
  return found;
}

export function findStep(lab: Lab, progress: LabProgress): LabStep | undefined {
  return progress.step === null ? undefined : getOwn(getRound(lab, progress).steps, progress.step.name);
}

/** Returns the verdict of a round or, by default, of the current attempt, with its text in the current language. */
export function findOutcome(lab: Lab, progress: LabProgress, round?: number) {
  const definition = lab.rounds[(round ?? progress.round) - 1];
  const verdict = (round === undefined ? progress.verdict : progress.verdicts[round - 1]) ?? '';
  const text = definition && getOwn(definition.text().verdicts, verdict);
  return text && { ...text, verdict, isSolved: definition?.verdicts[verdict] === 'solved' };
}

/** Returns the `question` under which a round's predictions are recorded. */
export function getPredictionKey(round: number): string {
  return `predict/${round}`;
}

/** Returns each member's prediction for a round. */
export function getPredictions(
  answers: readonly GroupAnswer[],
  round: number,
): { readonly [node: NodeId]: string } {
  const given = answers.filter(({ question }) => question === getPredictionKey(round));
  return Object.fromEntries(given.map(({ node, choice }) => [node, choice]));
}

/** Returns the `question` of the prediction that the group is waiting for, or null if there is none. */
export function getOpenPrediction({ phase, round, attempt }: LabProgress): string | null {
  return phase === 'predict' && attempt === 0 ? getPredictionKey(round) : null;
}

/** Returns whether the group is at a result, or at a step that ends when every player has pressed Continue. */
export function isAwaitingPlayers(lab: Lab, progress: LabProgress): boolean {
  if (progress.phase === 'result') return true;
  const step = progress.step?.isReady === true ? findStep(lab, progress) : undefined;
  return step !== undefined && step.check === undefined && step.durationMs === undefined;
}

/** What a member wants to do after a step or a result. */
export type Intent = 'continue' | 'replay';

/** Returns the answer which records that a member has finished with the current step or result. */
export function createReadyAnswer(
  { attemptId, step }: LabProgress,
  node: NodeId,
  intent: Intent,
): GroupAnswer {
  return { node, question: 'ready', choice: `${attemptId}/${step?.name ?? ''}/${intent}` };
}

/** Returns the members who have finished with the current step or result, and the players who have not. */
export function getReadiness(progress: LabProgress, answers: readonly GroupAnswer[]) {
  const listWith = (intent: Intent): readonly NodeId[] =>
    answers.flatMap(({ node, question, choice }) => {
      const expected = createReadyAnswer(progress, node, intent);
      return question === expected.question && choice === expected.choice ? node : [];
    });
  const replaying = listWith('replay');
  const ready = [...listWith('continue'), ...replaying];
  return { ready, replaying, awaited: progress.players.filter((node) => !ready.includes(node)) };
}

function clearAttempt({ keptFacts = [] }: Lab, { setback: _, ...progress }: LabProgress): LabProgress {
  const kept = Object.entries(progress.facts).filter(([name]) => keptFacts.includes(name));
  return { ...progress, ...noAttempt, facts: Object.fromEntries(kept) };
}

/** Moves to the prediction of a round. If the lab has no such round, it finishes the lab. */
export function openRound(lab: Lab, progress: LabProgress, round: number): LabProgress {
  const cleared = {
    ...clearAttempt(lab, progress),
    attempt: round === progress.round ? progress.attempt : 0,
    excluded: round === progress.round ? (progress.excluded ?? []) : [],
  };
  return round > lab.rounds.length
    ? { ...cleared, phase: 'finished' }
    : { ...cleared, phase: 'predict', round };
}

/** Returns to the prediction of the current round, and records why. */
export function abandonAttempt(
  lab: Lab,
  progress: LabProgress,
  cause: LabSetback['cause'],
  nodes: readonly NodeId[] = [],
): LabProgress {
  return { ...openRound(lab, progress, progress.round), setback: { cause, nodes } };
}

/** Starts an attempt at the current round with the members that are present and not excluded. */
export function startAttempt(lab: Lab, progress: LabProgress, members: readonly NodeId[]): LabProgress {
  const included = without(members, ...(progress.excluded ?? []));
  const { minPeople = 1 } = getRound(lab, progress);
  if (members.length < minPeople) return openRound(lab, progress, progress.round);
  const present = included.length < minPeople ? members : included;
  // The first player often has to close their tab, so the member who holds the spares always comes last.
  const holder = present.slice(0, present.length < lab.minPlayers ? 1 : 0);
  const rotating = without(present, ...holder);
  const first = (progress.round - 1 + progress.attempt) % Math.max(1, rotating.length);
  return {
    ...clearAttempt(lab, progress),
    ...(included.length < minPeople && { excluded: [] }),
    phase: 'setUp',
    attempt: progress.attempt + 1,
    attemptId: progress.revision + 1,
    players: [...rotating.slice(first), ...rotating.slice(0, first), ...holder],
  };
}

/** Ends the set-up or the current step. */
export function completeStep(lab: Lab, progress: LabProgress, result: StepResult): LabProgress {
  const round = getRound(lab, progress);
  const names = Object.keys(round.steps);
  const name = result.next ?? names[names.indexOf(progress.step?.name ?? '') + 1];
  const outcomes = Object.keys(round.verdicts);
  const verdict = result.verdict ?? outcomes.find((each) => round.verdicts[each] === 'solved') ?? '';
  assert(name === undefined || names.includes(name), `the step "${name}" is not one of ${names.join(', ')}`);
  assert(outcomes.includes(verdict), `the verdict "${verdict}" is not one of ${outcomes.join(', ')}`);
  const updated = addFacts(progress, result.facts);
  if (result.verdict === undefined && name !== undefined)
    return { ...updated, phase: 'play', step: { name, isReady: round.steps[name]?.enter === undefined } };
  const isLostReplay =
    round.verdicts[verdict] === 'lost' && findOutcome(lab, progress, progress.round)?.isSolved;
  const verdicts = lab.rounds.map(
    (_, i) => (i + 1 === progress.round && !isLostReplay ? verdict : progress.verdicts[i]) ?? null,
  );
  return { ...updated, phase: 'result', step: null, verdict, verdicts };
}

export function addFacts(progress: LabProgress, added: StepResult['facts'] = {}): LabProgress {
  const facts = { ...progress.facts };
  for (const [name, value] of Object.entries(added)) if (value !== undefined) facts[name] = value;
  return { ...progress, facts };
}
