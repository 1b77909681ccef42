import { Button } from '../../../ui/Button.js';
import { Submenu } from '../../../ui/Menu.js';
import { Slot } from '../../../workbench/feature.js';
import { labsText } from '../text.js';
import { Confirmation } from './Confirmation.js';
import { findOverdue, type LabViewProps } from './lab-view.js';
import '../../../workbench/frame/bar.css';
import './lab.css';

/** The top bar of a lab: the round, Pause, and the round's items in the menu. The projector has only the round. */
export function LabBar({ view, group }: LabViewProps & { readonly group: number | undefined }) {
  const text = labsText.value;
  const { driver, progress, round } = view;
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
    <Slot name="activityBar" props={{ title, buttons: canAct && <PauseButton view={view} />, menuItems }}>
      <header class="bar top-bar">{title}</header>
    </Slot>
  );
}

function PauseButton({ view: { driver, shared, progress, act } }: LabViewProps) {
  const text = labsText.value;
  const isPaused = shared.progress.pause !== null;
  if (!isPaused && progress.phase !== 'play') return null;
  return (
    <span class="pause-button">
      <Button
        kind={isPaused ? 'main' : 'plain'}
        onClick={() => act(() => (isPaused ? driver.resume(shared.progress) : driver.pause()))}
      >
        {isPaused ? text.resume : text.pause}
      </Button>
    </span>
  );
}

function MenuItems({ view }: LabViewProps) {
  const text = labsText.value;
  const { driver, progress, intervene } = view;
  const omitted = findOverdue(view)?.omitted ?? [];
  return (
    <>
      {progress.phase !== 'predict' && (
        <Confirmation
          as={Submenu}
          title={text.restart}
          warning={text.warnings.restart}
          isShared={!view.isAlone}
          onConfirm={() => intervene('restart', (seen) => driver.restart(seen))}
        />
      )}
      {omitted.length > 0 && (
        <Confirmation
          key={omitted.join()}
          as={Submenu}
          title={text.restartWithout(view.formatNames(omitted))}
          warning={text.warnings.restart}
          isShared
          onConfirm={() => intervene('restart', (seen) => driver.restartWithout(omitted, seen))}
        />
      )}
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
