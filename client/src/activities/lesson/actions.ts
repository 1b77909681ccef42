import type { Action, Shortcut } from '../../workbench/actions/action.js';
import { experimentStep } from './lesson.js';
import type { LessonSession } from './lesson-session.js';
import { playerText } from './text.js';

/** The shortcut that advances a lesson, alone or in a room. A presentation remote sends Page Down. */
export const nextStepShortcut: Shortcut = {
  keys: ['ArrowRight', 'PageDown'],
  help: () => playerText.value.next,
};

export const previousStepShortcut: Shortcut = { keys: ['ArrowLeft', 'PageUp'] };

const choiceKeys = ['a', 'b', 'c', 'd'];

function findChoiceButton(key: string | null): HTMLElement | undefined {
  if (document.querySelector('dialog[open]') !== null) return undefined;
  return document.querySelectorAll<HTMLElement>('.step-choices > :enabled')[choiceKeys.indexOf(key ?? '')];
}

/** Presses the choice whose keycap shows the key, alone or in a room. */
export const chooseByKey: Action = {
  label: () => playerText.value.choose,
  shortcut: { keys: choiceKeys, when: (_, key) => findChoiceButton(key) !== undefined },
  perform: (_, key) => findChoiceButton(key)?.click(),
};

export type LessonActions = { readonly back: Action; readonly next: Action; readonly skipPrediction: Action };

/** Returns the actions of a lesson's page. `open` replaces the session with one at a step. */
export function createLessonActions(
  session: LessonSession,
  open: (step: number) => Promise<void>,
): LessonActions {
  const { steps } = session.entry.lesson;
  const getScene = () => session.scenes.value.at(-1);
  const isQuestion = (): boolean => steps[getScene()?.step ?? '']?.answer !== undefined;
  const needsPrediction = (): boolean =>
    isQuestion() && !session.isRunning.value && session.choices.value[getScene()?.step ?? ''] === undefined;
  const getPreviousStep = (): number => session.position.step - Number(!session.isRunning.value);
  return {
    back: {
      label: () => playerText.value.back,
      shortcut: previousStepShortcut,
      disabledReason: () => (getPreviousStep() < 1 ? playerText.value.isFirstStep : null),
      perform: () => open(getPreviousStep()),
    },
    next: {
      label: ({ roster }) => {
        const text = playerText.value;
        const task = getScene()?.task;
        if (session.isRunning.value) return text.skip;
        if (task !== undefined)
          return text.tasks[task.action](task.nodes.map((id) => roster.nameOf(id)).join(', '));
        return isQuestion() ? text.run : text.next;
      },
      kind: () => (session.isRunning.value ? 'plain' : 'main'),
      shortcut: nextStepShortcut,
      isAvailable: () => getScene()?.step !== experimentStep,
      disabledReason: () => (needsPrediction() ? playerText.value.chooseFirst : null),
      perform: () => session.next(),
    },
    // A presentation remote cannot choose an answer. This action has no button, so that learners still predict.
    skipPrediction: {
      label: () => playerText.value.skipPrediction,
      shortcut: { keys: ['PageDown'] },
      isAvailable: needsPrediction,
      perform: () => session.next(),
    },
  };
}
