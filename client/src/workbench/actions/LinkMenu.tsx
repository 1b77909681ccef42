import { useEffect, useState } from 'preact/hooks';
import { isRunActive } from '../../cluster/cluster.js';
import { getLinkState } from '../../cluster/state/membership/link-state.js';
import type { LinkEnds } from '../../figure/shapes.js';
import { ContextMenu } from '../../ui/Menu.js';
import { useStores } from '../stores/index.js';
import { pictureText } from '../text.js';
import { ActionButton } from './action.js';
import { actionText } from './action.text.js';
import { changeLink, restoreAllLinks } from './link-actions.js';
import { PartitionMenu } from './PartitionMenu.js';
import './link-menu.css';

type Props = { readonly ends: LinkEnds; readonly anchor: DOMRect; readonly close: () => void };

/** Shows how two nodes are connected, and what this tab may do to their link. */
export function LinkMenu({ ends, anchor, close }: Props) {
  const { cluster, roster, commands } = useStores();
  const [a, b] = [roster.nameOf(ends[0]), roster.nameOf(ends[1])];
  const canAct = isRunActive(cluster) && commands.controlsDisabledReason() === null;
  return (
    <ContextMenu label={pictureText.value.link(a, b)} anchor={anchor} dropsDown onClose={close}>
      <div class="link-menu">
        <h2 class="clip">{`${a} – ${b}`}</h2>
        <LinkPath ends={ends} />
        {canAct && (
          <div class="buttons">
            <ActionButton action={changeLink(ends, 'restore')} />
            <ActionButton action={changeLink(ends, 'cut')} />
            <ActionButton action={changeLink(ends, 'delay')} />
          </div>
        )}
      </div>
      {canAct && <PartitionMenu nodes={ends} />}
      {canAct && <ActionButton action={restoreAllLinks} />}
    </ContextMenu>
  );
}

/** The real connection's path and measured round trip, which injected faults do not affect. */
function LinkPath({ ends: [a, b] }: Pick<Props, 'ends'>) {
  const { room, roster } = useStores();
  const { paths, roundTrip } = actionText.value.link;
  const [ms, setMs] = useState<number | null>(null);
  useEffect(() => room?.watchRoundTrip(a, b, setMs), [room, a, b]);
  const state = getLinkState(roster.tab(a), roster.tab(b));
  const isMeasured = ms !== null && state !== 'none' && state !== 'silent';
  return (
    <p class="hint">
      {paths[room === null ? 'simulated' : state]}
      {isMeasured && `, ${roundTrip(ms)}`}
    </p>
  );
}
