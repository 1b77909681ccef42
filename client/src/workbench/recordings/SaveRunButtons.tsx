import { isRunActive } from '../../cluster/cluster.js';
import { toShiViz } from '../../cluster/recordings/index.js';
import { Button } from '../../ui/Button.js';
import { Submenu } from '../../ui/Menu.js';
import { saveLines } from '../../ui/platform/save.js';
import { ActionButton } from '../actions/action.js';
import { useStores } from '../stores/index.js';
import { buildRecording, saveRecording } from './save-recording.js';
import { recordingsText } from './text.js';

/** The submenu that downloads the displayed run as a recording or as a ShiViz log. */
export function SaveRunButtons() {
  const stores = useStores();
  const text = recordingsText.value;
  if (!isRunActive(stores.cluster)) return null;
  const saveLog = (): void => {
    const run = buildRecording(stores);
    saveLines(`quorate-${run.protocol}.log`, toShiViz(run));
    // Messages are not recorded at real-time speed, because there are too many.
    const hasMessages = run.events.some(({ type }) => type === 'delivered');
    if (!hasMessages) stores.commands.actionError.value = text.noMessages;
  };
  return (
    <Submenu title={text.save}>
      <ActionButton action={saveRecording} />
      <Button title={text.saveLogTitle} onClick={saveLog}>
        {text.saveLog}
      </Button>
    </Submenu>
  );
}
