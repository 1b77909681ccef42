import { useContext } from 'preact/hooks';
import { Button } from '../../../ui/Button.js';
import { openExportDialog } from '../../../workbench/figure-export/ExportDialog.js';
import { figureExportText } from '../../../workbench/figure-export/text.js';
import { useStores } from '../../../workbench/stores/index.js';
import type { ExperimentSession } from '../experiment-session.js';
import { describeStepFigure } from '../exported-step.js';
import type { LessonSession } from '../lesson-session.js';
import { playerText } from '../text.js';
import { RehearsedWording } from '../wording.js';

type Props = { readonly session: LessonSession; readonly experiment: ExperimentSession | null };

/** The button that exports the displayed step, with the learner's choice if the step is an experiment. */
export function ExportStepButton({ session, experiment }: Props) {
  const stores = useStores();
  const label = `${figureExportText.value.title}…`;
  const wording = useContext(RehearsedWording);
  const open = (): void =>
    openExportDialog(
      stores,
      describeStepFigure(session.entry, session.position.step, experiment?.chosen.value, wording),
    );
  const isRunning = session.isRunning.value || experiment?.isPlaying === true;
  return (
    <Button disabledReason={isRunning ? playerText.value.isRunning : null} onClick={open}>
      {label}
    </Button>
  );
}
