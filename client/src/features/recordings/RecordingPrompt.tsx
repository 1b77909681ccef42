import { useEffect, useState } from 'preact/hooks';
import { getProtocolName } from '../../protocols/registry.js';
import { ActionButton, performAction } from '../../screens/actions/action.js';
import { useStores } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { commonText } from '../../ui/text/common.text.js';
import { recordingsText } from './text.js';
import {
  keepEndedRecordings,
  previousRecording,
  savePreviousRecording,
  saveRecording,
} from './unsaved-recordings.js';
import './recorded.css';

/** Asks the teacher to save a recording before it is discarded. It does not block the class. */
export function RecordingPrompt() {
  const stores = useStores();
  const { cluster, navigation, viewStore } = stores;
  const text = recordingsText.value;
  useEffect(() => keepEndedRecordings(stores), [stores]);
  const [answeredRun, setAnsweredRun] = useState<string | null>(null);
  const { run } = cluster.status.value;
  const previous = previousRecording.value;
  if (navigation.isProjector) return null;
  if (run !== null && run !== answeredRun && viewStore.past.isNearlyFull)
    return (
      <div class="notice recording-prompt">
        <p role="status">{text.nearlyFull}</p>
        <Button
          onClick={() => {
            performAction(saveRecording, stores);
            setAnsweredRun(run);
          }}
        >
          {text.saveRun}
        </Button>
        <Button kind="quiet" onClick={() => setAnsweredRun(run)}>
          {commonText.value.dismiss}
        </Button>
      </div>
    );
  if (previous === null) return null;
  return (
    <div class="notice recording-prompt">
      <p role="status">{text.unsaved(getProtocolName(previous.protocol))}</p>
      <ActionButton action={savePreviousRecording} />
      <Button
        kind="quiet"
        onClick={() => {
          previousRecording.value = null;
        }}
      >
        {text.discard}
      </Button>
    </div>
  );
}
