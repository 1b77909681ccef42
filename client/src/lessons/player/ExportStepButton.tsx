import { useContext } from 'preact/hooks';
import { openExportDialog } from '../../screens/figure-export/ExportDialog.js';
import { figureExportText } from '../../screens/figure-export/text.js';
import { useStores } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { useIsNarrow } from '../../ui/hooks/useIsNarrow.js';
import { DownloadIcon } from '../../ui/icons.js';
import { formatLessonQuery } from '../routes.js';
import type { ExperimentSession } from './experiment-session.js';
import type { LessonSession } from './lesson-session.js';
import { playerText } from './text.js';
import { RehearsedWording } from './wording.js';

type Props = { readonly session: LessonSession; readonly experiment: ExperimentSession | null };

/** The button that exports the displayed step, with the learner's choice if the step is an experiment. */
export function ExportStepButton({ session, experiment }: Props) {
  const stores = useStores();
  const isNarrow = useIsNarrow();
  const label = `${figureExportText.value.title}…`;
  const { id, lesson } = session.entry;
  const { step } = session.position;
  const trial = experiment?.chosen.value;
  const headline = useContext(RehearsedWording)?.[`${Object.keys(lesson.steps)[step - 1]}.headline`];
  const open = (): void =>
    openExportDialog(stores, {
      title: lesson.text.value.title,
      name: [id, step, trial ?? []].flat().join('-'),
      link: formatLessonQuery(id, { step, choices: {} }),
      params: { ...(trial !== undefined && { trial: String(trial) }), ...(headline && { headline }) },
    });
  const isRunning = session.isRunning.value || experiment?.isPlaying === true;
  return (
    <Button
      kind="quiet"
      label={label}
      disabledReason={isRunning ? playerText.value.isRunning : null}
      onClick={open}
    >
      {isNarrow ? <DownloadIcon /> : label}
    </Button>
  );
}
