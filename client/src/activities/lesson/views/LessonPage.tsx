import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Button } from '../../../ui/Button.js';
import { commonText } from '../../../ui/text/common.text.js';
import { ActionButton } from '../../../workbench/actions/action.js';
import { ContentsLink } from '../../../workbench/frame/ContentsLink.js';
import { PreferenceButtons } from '../../../workbench/frame/PreferenceButtons.js';
import { navigateTo } from '../../../workbench/setup/playground-url.js';
import { useCommands, useStores } from '../../../workbench/stores/index.js';
import type { LessonActions } from '../actions.js';
import { ExperimentSession } from '../experiment-session.js';
import { type CodeReference, experimentStep, type Scene } from '../lesson.js';
import type { LessonSession } from '../lesson-session.js';
import { extractFunction } from '../source-code.js';
import { getStepSource } from '../step-source.js';
import { playerText } from '../text.js';
import { useSnapshot } from '../use-snapshot.js';
import { AssignmentLinks } from './AssignmentLinks.js';
import { ExperimentView } from './ExperimentView.js';
import { ExportStepButton } from './ExportStepButton.js';
import { SceneView } from './SceneView.js';
import { StepArea } from './StepArea.js';
import { LessonHeading, PredictionFeedback, StepBody, StepQuestion, useStepText } from './StepView.js';
import './lesson-page.css';

type Props = {
  readonly session: LessonSession;
  readonly actions: LessonActions;
  /** The link that leads on from the last step. */
  readonly nextLink: ComponentChildren;
};

/** The page on which a learner takes a lesson alone: one step's text beside the simulated cluster. */
export function LessonPage({ session, actions, nextLink }: Props) {
  const commands = useCommands();
  const { entry } = session;
  const { lesson } = entry;
  const getText = useStepText(lesson);
  const scenes = session.scenes.value;
  const [previous, scene] = [scenes.at(-2), scenes.at(-1)];
  const isRunning = session.isRunning.value;
  const experiment = useExperiment(session);
  if (scene === undefined) return null;
  const upcoming = session.upcoming.value;
  const stepText = getText(upcoming ?? scene);
  const choices = session.choices.value;
  const prediction = upcoming === undefined ? choices[previous?.step ?? ''] : undefined;
  const isLast = scenes.length === Object.keys(lesson.steps).length;
  const isUntried = experiment?.outcomes.length === 0;
  return (
    <>
      <header class="bar">
        <span class="brand">Quorate</span>
        <ContentsLink />
        <span class="space" />
        <ExportStepButton {...{ session, experiment }} />
        {!isLast && (
          <span class="playground-link">
            <PlaygroundButton session={session} label={playerText.value.openInPlayground} />
          </span>
        )}
        <PreferenceButtons />
      </header>
      <main class="lesson">
        <div class="panel lesson-text">
          <LessonHeading entry={entry} step={scenes.length} />
          <StepArea step={scenes.length + Number(upcoming !== undefined)}>
            {previous !== undefined && prediction !== undefined && (
              <PredictionFeedback lesson={lesson} asked={previous} chosen={prediction} />
            )}
            <StepBody text={stepText} />
            <StepQuestion
              isDense
              text={upcoming === undefined ? stepText : {}}
              chosen={choices[scene.step]}
              onChoose={isRunning ? null : (choice) => session.choose(scene.step, choice)}
            />
            {experiment !== null && (
              <ExperimentView
                experiment={experiment}
                controls={{
                  choose: (value) => commands.act(() => experiment.choose(value)),
                  skip: () => experiment.skip(),
                }}
              />
            )}
            {isLast && <Conclusion session={session} />}
          </StepArea>
          <div class="lesson-buttons">
            <ActionButton action={actions.back} />
            <ActionButton action={isUntried ? { ...actions.next, kind: () => 'plain' } : actions.next} />
            {isLast && nextLink}
          </div>
        </div>
        <SoloScene {...{ session, scene, experiment }} />
      </main>
    </>
  );
}

type SessionProps = Pick<Props, 'session'>;

/** Returns the lesson's experiment while its step is shown, and otherwise null. */
function useExperiment({ entry, scenes, isRunning }: LessonSession): ExperimentSession | null {
  const stores = useStores();
  const isShown = scenes.value.at(-1)?.step === experimentStep && !isRunning.value;
  const experiment = useMemo(
    () => (isShown ? new ExperimentSession(entry.lesson, stores) : null),
    [isShown, entry, stores],
  );
  useLayoutEffect(() => {
    stores.commands.actInBackground(async () => experiment?.choose());
    return () => experiment?.cancel();
  }, [experiment]);
  return experiment;
}

function SoloScene(
  props: SessionProps & { readonly scene: Scene; readonly experiment: ExperimentSession | null },
) {
  const { session, scene, experiment } = props;
  const stores = useStores();
  const { lesson } = session.entry;
  const isRunning = session.isRunning.value;
  const snapshot = useSnapshot(experiment?.source ?? getStepSource(stores, lesson, scene, isRunning));
  const upcoming = session.upcoming.value;
  const { headline, question = headline } = useStepText(lesson)(upcoming ?? scene);
  const note = experiment === null ? undefined : playerText.value.separateRun;
  return (
    <SceneView
      headline={isRunning && upcoming === undefined ? question : headline}
      {...{ snapshot, experiment, note }}
    />
  );
}

function Conclusion({ session }: SessionProps) {
  const { entry } = session;
  return (
    <>
      <p class="muted">
        {entry.lesson.text.value.source} · <CodeButton code={entry.lesson.code} />
        <AssignmentLinks entry={entry} />
      </p>
      <PlaygroundButton session={session} label={playerText.value.tryIt} />
    </>
  );
}

function PlaygroundButton({ session, label }: SessionProps & { readonly label: string }) {
  const commands = useCommands();
  return (
    <Button
      disabledReason={session.isRunning.value ? playerText.value.isRunning : null}
      onClick={() => commands.act(() => navigateTo(session.formatPlaygroundLink()))}
    >
      {label}
    </Button>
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
