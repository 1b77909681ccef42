import type { ComponentChildren } from 'preact';
import type { Places } from '../../../figure/figure.js';
import { useIsLarge } from '../../../ui/hooks/media-queries.js';
import { SubmitButtons } from '../../../workbench/actions/ActionBar.js';
import { type Action, ActionButton } from '../../../workbench/actions/action.js';
import { togglePause } from '../../../workbench/actions/page-actions.js';
import { clearFaults } from '../../../workbench/actions/run-actions.js';
import { SubjectMenu } from '../../../workbench/actions/SubjectMenu.js';
import { ClusterScene } from '../../../workbench/ClusterView.js';
import { Headline } from '../../../workbench/headline/Headline.js';
import { Inspector } from '../../../workbench/inspector/Inspector.js';
import { NodePlaces } from '../../../workbench/picture/ClusterPicture.js';
import { LogsPicture } from '../../../workbench/picture/LogsPicture.js';
import { getDisplayedRun } from '../../../workbench/run-protocol.js';
import { useSelection, useStores } from '../../../workbench/stores/index.js';
import type { CourseEntry } from '../lesson.js';
import { playerText } from '../text.js';
import { LessonBar, LessonLayout, useIsUpright } from './LessonLayout.js';
import { LessonHeading, StepBody } from './StepView.js';
import './scene.css';

type Props = {
  readonly entry: CourseEntry;
  readonly places: Places;
  readonly back: Action;
  readonly startOver: Action;
  /** The link that leads on from the lesson. */
  readonly nextLink: ComponentChildren;
};

/** The page that follows a lesson's experiment: its nodes without a script, and a suggestion of what to try. */
export function FreePlayPage({ entry, places, back, startOver, nextLink }: Props) {
  const selection = useSelection();
  const isUpright = useIsUpright();
  const isLarge = useIsLarge();
  const isInspecting = selection.inspected.value !== null;
  const { steps, text } = entry.lesson;
  const heading = <LessonHeading entry={entry} step={Object.keys(steps).length} />;
  return (
    <NodePlaces.Provider value={places}>
      <LessonBar heading={heading}>
        <ActionButton action={clearFaults} />
        <ActionButton action={startOver} />
      </LessonBar>
      <LessonLayout
        step={0}
        heading={!isUpright && heading}
        scene={
          <div class="panel free-scene">
            <Headline />
            <ClusterScene onSelect={(subject, anchor) => selection.openMenu(subject, anchor)}>
              {isLarge && isInspecting ? <Inspector /> : <FreePlayTable entry={entry} />}
            </ClusterScene>
            {!isLarge && isInspecting && <Inspector />}
          </div>
        }
        buttons={
          <>
            <ActionButton action={back} />
            <ActionButton action={togglePause} />
            {nextLink}
          </>
        }
      >
        <StepBody text={{ body: `${playerText.value.freePlayHint} ${text.value.suggestion}` }} />
        <div class="free-controls">
          <SubmitButtons />
        </div>
      </LessonLayout>
      <SubjectMenu />
    </NodePlaces.Provider>
  );
}

function FreePlayTable({ entry }: Pick<Props, 'entry'>) {
  const stores = useStores();
  return <LogsPicture table={entry.lesson.drawFreePlayTable?.(getDisplayedRun(stores))} />;
}
