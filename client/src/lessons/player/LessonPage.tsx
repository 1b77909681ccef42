import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { navigateTo } from '../../features/playground/playground-url.js';
import { ActionButton } from '../../screens/actions/action.js';
import { ContentsLink } from '../../screens/frame/ContentsLink.js';
import { PreferenceButtons } from '../../screens/frame/PreferenceButtons.js';
import { useCommands } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { commonText } from '../../ui/text/common.text.js';
import { NextLink } from '../contents/NextLink.js';
import type { CodeReference } from '../lesson.js';
import { AssignmentLinks } from './AssignmentLinks.js';
import type { LessonActions } from './actions.js';
import type { LessonSession } from './lesson-session.js';
import { SceneView } from './SceneView.js';
import { LessonHeading, PredictionFeedback, StepBody, StepQuestion, useStepText } from './StepView.js';
import { extractFunction } from './source-code.js';
import { playerText } from './text.js';
import './lesson-page.css';

type Props = { readonly session: LessonSession; readonly actions: LessonActions };

/** The page on which a learner takes a lesson alone: one step's text beside the simulated cluster. */
export function LessonPage({ session, actions }: Props) {
  const commands = useCommands();
  const text = playerText.value;
  const { entry } = session;
  const { lesson } = entry;
  const getText = useStepText(lesson);
  const scenes = session.scenes.value;
  const [previous, scene] = [scenes.at(-2), scenes.at(-1)];
  const isRunning = session.isRunning.value;
  // On a phone, the learner may have scrolled down to a question, and the cluster is at the top.
  // `useEffect` runs after painting, so it could undo the learner's first scroll on the new step.
  useLayoutEffect(() => {
    scrollTo({ top: 0 });
  }, [scene, isRunning]);
  if (scene === undefined) return null;
  const stepText = getText(scene);
  const choices = session.choices.value;
  const prediction = previous && choices[previous.step];
  const isLast = scenes.length === Object.keys(lesson.steps).length;
  return (
    <>
      <header class="bar">
        <span class="brand">Quorate</span>
        <ContentsLink />
        <span class="space" />
        <PreferenceButtons />
      </header>
      <main class="lesson">
        <div class="panel lesson-text">
          <LessonHeading entry={entry} step={scenes.length} />
          <div class="lesson-step" aria-live="polite">
            {previous !== undefined && prediction !== undefined && (
              <PredictionFeedback lesson={lesson} asked={previous} chosen={prediction} />
            )}
            <StepBody text={stepText} />
            <StepQuestion
              text={stepText}
              chosen={choices[scene.step]}
              onChoose={isRunning ? null : (choice) => session.choose(scene.step, choice)}
            />
            {isLast && (
              <p class="muted">
                {lesson.text.value.source} · <CodeButton code={lesson.code} />
                <AssignmentLinks entry={entry} />
              </p>
            )}
          </div>
          <div class="lesson-buttons">
            <ActionButton action={actions.back} />
            <ActionButton action={actions.next} />
            {isLast && <NextLink after={`lesson:${entry.id}`} />}
          </div>
        </div>
        <SceneView lesson={lesson} scene={scene} isRunning={isRunning} isPanelFirst={!isRunning}>
          <p class="muted">{text.inspect}</p>
          <Button
            disabledReason={isRunning ? text.isRunning : null}
            onClick={() => commands.act(() => navigateTo(session.formatPlaygroundLink()))}
          >
            {isLast ? text.tryIt : text.openInPlayground}
          </Button>
        </SceneView>
      </main>
    </>
  );
}

/** A button that opens a dialog with the function that implements the lesson's rule. */
function CodeButton({ code }: { readonly code: CodeReference }) {
  const commands = useCommands();
  const dialog = useRef<HTMLDialogElement>(null);
  const [source, setSource] = useState<string | null>(null);
  useEffect(() => {
    if (source !== null) dialog.current?.showModal();
  }, [source]);
  const load = async (): Promise<void> => {
    const file = (await code.load()).default;
    setSource(extractFunction(file, code.functionName) ?? file);
  };
  return (
    <>
      <button type="button" class="code-link" onClick={() => commands.act(load)}>
        {playerText.value.showCode}
      </button>
      <dialog ref={dialog} class="panel code-dialog" aria-label={code.path} onClose={() => setSource(null)}>
        <h2 class="mono">{code.path}</h2>
        <pre tabindex={0}>{source}</pre>
        <Button onClick={() => dialog.current?.close()}>{commonText.value.close}</Button>
      </dialog>
    </>
  );
}
