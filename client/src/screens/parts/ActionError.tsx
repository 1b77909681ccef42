import { strings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { useScreen } from '../screen.js';

/**
 * Shows why the last action failed, above whichever screen is open, until it is dismissed or another action
 * starts.
 */
export function ActionError() {
  const screen = useScreen();
  const message = screen.actionError.value;
  if (message === null) return null;
  const dismiss = (): void => {
    screen.actionError.value = null;
  };
  return (
    <div class="action-error">
      <p role="alert">{message}</p>
      <Button kind="quiet" onClick={dismiss}>
        {strings.value.common.dismiss}
      </Button>
    </div>
  );
}
