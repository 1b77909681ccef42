import { listProtocolNames } from '@quorate/protocols/manifest';
import { canControl } from '../../cluster/cluster.js';
import { getProtocolName } from '../../protocols/registry.js';
import { Menu } from '../../ui/Menu.js';
import { actionText } from '../actions/action.text.js';
import { ErasingItem } from '../actions/ErasingItem.js';
import { hasSharedWork, switchProtocol } from '../actions/switch-protocol.js';
import { useStores } from '../stores/index.js';
import { getAssignment } from '../stores/room.js';
import './bar.css';

/** Names the running protocol. If this tab may, it opens a menu that starts another, or this one again. */
export function ProtocolMenu() {
  const { cluster, room } = useStores();
  const text = actionText.value;
  const { protocol } = cluster.status.value;
  if (protocol === null) return null;
  const name = getProtocolName(protocol);
  if (!canControl(cluster)) return <strong class="protocol-name clip">{name}</strong>;
  // A group can return to the program that it was assigned.
  const activity = getAssignment(room)?.activity;
  const protocols = new Set([
    ...listProtocolNames(),
    ...(activity?.kind === 'protocol' ? [activity.protocol] : []),
  ]);
  protocols.delete(protocol);
  return (
    <div class="protocol-name">
      <Menu
        title={
          <>
            <span class="clip">{name}</span>▾
          </>
        }
        label={text.protocol(name)}
      >
        {[...protocols].map((each) => (
          <ProtocolItem key={each} protocol={each} label={getProtocolName(each)} />
        ))}
        <hr />
        <ProtocolItem protocol={protocol} label={text.startOver} />
      </Menu>
    </div>
  );
}

function ProtocolItem({ protocol, label }: { readonly protocol: string; readonly label: string }) {
  return <ErasingItem action={switchProtocol(protocol)} title={label} erases={hasSharedWork(useStores())} />;
}
