import { useCommands } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { commonText } from '../../ui/text/common.text.js';

/**
 * Shows why the last action failed, above whichever screen is open, until it is dismissed or another action
 * starts.
 */
export function ActionError() {
  const commands = useCommands();
  const message = commands.actionError.value;
  if (message === null) return null;
  const dismiss = (): void => {
    commands.actionError.value = null;
  };
  return (
    <div class="action-error">
      <p role="alert">{message}</p>
      <Button kind="quiet" onClick={dismiss}>
        {commonText.value.dismiss}
      </Button>
    </div>
  );
}
