import { useLayoutEffect } from 'preact/hooks';
import { useIsLarge } from '../../ui/hooks/media-queries.js';
import { ActionButton } from '../../workbench/actions/action.js';
import type { Feature } from '../../workbench/feature.js';
import { useStores } from '../../workbench/stores/index.js';
import { isStudyGroup } from '../../workbench/stores/room.js';
import { EndActivityDialog } from '../groups/overview/dialogs.js';
import { groupsText } from '../groups/text.js';
import { endActivity, endOrConfirm, followActivityEnd } from './actions.js';

/** The way from every activity of a class back to the lobby. */
export const activityEnd: Feature = {
  slots: {
    roomButtons: () => <EndButton />,
    dialog: ({ room }, { name }) =>
      name === 'end-activity' &&
      !isStudyGroup(room) && (
        <EndActivityDialog warning={groupsText.value.endUnfinished} action={endActivity} />
      ),
    background: ({ room }) => room !== null && <ReturnToLobby />,
  },
};

function EndButton() {
  const { end, endShort } = groupsText.value;
  const label = useIsLarge() ? end : endShort;
  return <ActionButton action={{ ...endOrConfirm, accessibleName: () => end }}>{label}</ActionButton>;
}

function ReturnToLobby() {
  const stores = useStores();
  useLayoutEffect(() => followActivityEnd(stores), [stores]);
  return null;
}
