import { strings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { KeepScreenOnHint } from '../parts/KeepScreenOnHint.js';
import { useScreen } from '../screen.js';

/** The panel that a student sees while waiting for the host to start a run. */
export function WaitingPanel() {
  const { hostName } = useScreen();
  const text = strings.value.lobby;
  return (
    <section class="panel start" aria-label={text.joined}>
      <h2>{text.joined}</h2>
      <p>{text.willStart(hostName)}</p>
      <KeepScreenOnHint />
      <div class="buttons">
        <LeaveButton />
      </div>
    </section>
  );
}

export function LeaveButton() {
  const screen = useScreen();
  const text = strings.value.bar;
  return (
    <Button kind="quiet" title={text.leaveTitle} onClick={() => screen.act(() => screen.app.leave())}>
      {text.leave}
    </Button>
  );
}
