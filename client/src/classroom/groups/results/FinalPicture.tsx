import { useEffect } from 'preact/hooks';
import type { GroupActivity } from '../../../api/types.js';
import { PanelView } from '../../../figure/FigureView.js';
import { Button } from '../../../ui/Button.js';
import { Sentence } from '../../../ui/Sentence.js';
import { useStores } from '../../../workbench/stores/index.js';
import { getAssignment, getCurrentGroup } from '../../../workbench/stores/room.js';
import { pictureText } from '../../../workbench/text.js';
import { describeActivity, findAssignedLab } from '../activity.js';
import { ClassPage } from '../ClassPage.js';
import { showGroupPage } from '../group-page.js';
import { groupResultsText, groupsText } from '../text.js';
import { decodePicture, encodePicture } from './final-picture.js';
import './group-results.css';

/** Time for the last trace events before a verdict to reach this page, in real ms. */
const traceDelayMs = 1_000;

/** Adds the picture at a lab's result to this tab's reports. Renders nothing. */
export function PictureReporter() {
  const stores = useStores();
  useEffect(() => {
    const { room, viewStore } = stores;
    const timer = setInterval(() => {
      if (document.hidden || viewStore.past.shown.value !== null) return;
      clearInterval(timer);
      const [assignment, progress] = [getAssignment(room), getCurrentGroup(room)?.lab];
      const lab = assignment && findAssignedLab(assignment.activity);
      if (lab && progress) room?.setReportedPicture(encodePicture(stores, lab, progress));
    }, traceDelayMs);
    return () => {
      clearInterval(timer);
      room?.setReportedPicture(null);
    };
  }, [stores]);
  return null;
}

type Props = { readonly activity: GroupActivity; readonly round: number; readonly picture: string };

/** Shows how one run of a round ended, without naming the group. */
export function FinalPicturePage({ activity, round, picture }: Props) {
  const stores = useStores();
  const text = groupResultsText.value;
  const { title, rounds } = describeActivity(activity);
  const panels = decodePicture(picture);
  return (
    <ClassPage
      caption={`${title} · ${rounds[round - 1] ?? ''}`}
      title={panels?.summary ?? text.malformedPicture}
      controls={
        <Button onClick={() => showGroupPage(stores, { name: 'answer', number: round })}>
          ← {groupsText.value.compare}
        </Button>
      }
    >
      {panels !== null && (
        <p>
          <Sentence text={panels.explanation} />
        </p>
      )}
      {panels !== null && (
        <div class="final-picture">
          <PanelView panel={panels.nodes} description={pictureText.value.nodes} />
          <PanelView panel={panels.logs} description={pictureText.value.logs} />
        </div>
      )}
    </ClassPage>
  );
}
