import { Submenu } from '../../../ui/Menu.js';
import { Slot } from '../../../workbench/feature.js';
import { labsText } from '../text.js';
import { Confirmation, RestartRound } from './Confirmation.js';
import type { LabViewProps } from './lab-view.js';
import '../../../workbench/frame/bar.css';
import './lab.css';

/** The top bar of a lab: the round, Pause, and the round's items in the menu. The projector has only the round. */
export function LabBar({ view, group }: LabViewProps & { readonly group: number | undefined }) {
  const text = labsText.value;
  const { driver, progress, round, showsCluster } = view;
  const isFinished = progress.phase === 'finished';
  const place = [group === undefined ? [] : text.group(group), driver.lab.text.value.title];
  const title = (
    <div class="lab-heading">
      <h1 class="clip">
        {isFinished ? text.finished : `${progress.round}/${driver.lab.rounds.length} ${round.text().title}`}
      </h1>
      <p class="muted clip">{place.flat().join(' · ')}</p>
    </div>
  );
  if (view.isProjector) return title;
  const canAct = view.hasControls && !isFinished;
  // The key withdraws an open confirmation once another member has moved the group on.
  const menuItems = canAct && <MenuItems key={`${progress.round} ${progress.attemptId}`} view={view} />;
  return (
    <Slot name="activityBar" props={{ title, hasRunControls: view.hasControls && showsCluster, menuItems }}>
      <header class="bar top-bar">{title}</header>
    </Slot>
  );
}

function MenuItems({ view }: LabViewProps) {
  const text = labsText.value;
  const { driver, progress, intervene } = view;
  return (
    <>
      {progress.phase !== 'predict' && <RestartRound view={view} as={Submenu} title={text.restart} />}
      <Confirmation
        as={Submenu}
        title={text.skip}
        warning={text.warnings.skip}
        isShared={!view.isAlone}
        onConfirm={() => intervene('skip', (seen) => driver.open(seen.round + 1, seen))}
      />
    </>
  );
}
