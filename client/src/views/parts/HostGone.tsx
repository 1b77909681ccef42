import { isolated, runStrings, strings } from '../../strings/index.js';
import { useScreen } from '../screen.js';
import { Button } from './Button.js';
import { Sentence } from './Sentence.js';
import { useLasting } from './useLasting.js';

/** A host that loads its page anew is back within so long. */
const backWithinMs = 10_000;

/** The host is not here: who else can go on, and what whoever was the host can do that its browser has forgotten. */
export function HostGone() {
  const screen = useScreen();
  const { tabs, self } = screen;
  const host = tabs.find((tab) => tab.host && tab.presence !== 'here');
  const isLong = useLasting(host !== undefined, backWithinMs);
  const text = runStrings.value.gone;
  const coHosts = tabs.filter((tab) => tab.coHost && tab.presence === 'here');
  const wasHost = host !== undefined && self?.chosenName === host.name;
  if (screen.isWall || host === undefined || !isLong || screen.mayDrive || (coHosts.length > 0 && !wasHost))
    return null;
  return (
    <section class="question" role="status">
      <p>
        <Sentence text={wasHost ? text.youHosted : text.host(isolated(host.name))} />{' '}
        {coHosts.length > 0 && <Sentence text={text.coHosts(coHosts.map(({ name }) => isolated(name)))} />}
      </p>
      {wasHost && coHosts.length === 0 && (
        <Button kind="main" onClick={() => screen.act(() => screen.app.openNew())}>
          {strings.value.control.openNew}
        </Button>
      )}
    </section>
  );
}
