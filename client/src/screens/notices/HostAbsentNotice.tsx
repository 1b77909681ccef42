import { canControl } from '../../cluster/cluster.js';
import { useCluster, useNavigation, useRoom } from '../../stores/index.js';
import { getTabs } from '../../stores/room.js';
import { useSustainedCondition } from '../../ui/hooks/useSustained.js';
import { Sentence } from '../../ui/Sentence.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { ActionButton } from '../actions/action.js';
import { offlineText } from '../text.js';
import { openNewRoom } from './ReopenedRoomPrompt.js';

/** How long to wait before showing the notice, which is enough for the host's page to reload. */
const reloadGraceMs = 10_000;

/**
 * A notice that the room's host is absent.
 * A user with the host's name is probably the host, in a browser that has lost its key. That user is directed
 * to a co-host or offered a new room.
 */
export function HostAbsentNotice() {
  const cluster = useCluster();
  const room = useRoom();
  const navigation = useNavigation();
  const tabs = getTabs(room);
  const self = tabs.find((tab) => tab.self);
  const host = tabs.find((tab) => tab.host && tab.presence !== 'here');
  const isLong = useSustainedCondition(host !== undefined, reloadGraceMs);
  const text = offlineText.value;
  const coHosts = tabs.filter((tab) => tab.coHost && tab.presence === 'here');
  const wasHost = host !== undefined && self?.chosenName === host.name;
  if (
    navigation.isProjector ||
    host === undefined ||
    !isLong ||
    canControl(cluster) ||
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
      {wasHost && coHosts.length === 0 && <ActionButton action={{ ...openNewRoom, kind: () => 'main' }} />}
    </section>
  );
}
