import { markUpNodeName, runStrings, strings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { Sentence } from '../../ui/Sentence.js';
import { useSustainedCondition } from '../../ui/useSustained.js';
import { useScreen } from '../screen.js';

/** How long to wait before showing the notice, which is enough for the host's page to reload. */
const reloadGraceMs = 10_000;

/**
 * A notice that the room's host is absent.
 * A user with the host's name is probably the host, in a browser that has lost its key. That user is directed
 * to a co-host or offered a new room.
 */
export function HostAbsentNotice() {
  const screen = useScreen();
  const { tabs, self } = screen;
  const host = tabs.find((tab) => tab.host && tab.presence !== 'here');
  const isLong = useSustainedCondition(host !== undefined, reloadGraceMs);
  const text = runStrings.value.offline;
  const coHosts = tabs.filter((tab) => tab.coHost && tab.presence === 'here');
  const wasHost = host !== undefined && self?.chosenName === host.name;
  if (
    screen.isProjector ||
    host === undefined ||
    !isLong ||
    screen.canControlCluster ||
    (coHosts.length > 0 && !wasHost)
  )
    return null;
  return (
    <section class="prompt" role="status">
      <p>
        <Sentence text={wasHost ? text.youHosted : text.host(markUpNodeName(host.name))} />{' '}
        {coHosts.length > 0 && (
          <Sentence text={text.coHosts(coHosts.map(({ name }) => markUpNodeName(name)))} />
        )}
      </p>
      {wasHost && coHosts.length === 0 && (
        <Button kind="main" onClick={() => screen.act(() => screen.app.openNew())}>
          {strings.value.control.openNew}
        </Button>
      )}
    </section>
  );
}
