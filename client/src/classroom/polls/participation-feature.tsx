import { useEffect } from 'preact/hooks';
import { type Action, ActionButton, controlRoom } from '../../workbench/actions/action.js';
import type { Feature } from '../../workbench/feature.js';
import { useRoom } from '../../workbench/stores/index.js';
import { canManageRoom, getRoomInfo, isStudyGroup, requireRoom } from '../../workbench/stores/room.js';
import { followParticipation, hasUnsavedParticipation, saveParticipation } from './participation.js';
import { pollsText } from './text.js';
import './polls.css';

const toggleRecording: Action = {
  label: ({ room }) =>
    pollsText.value[getRoomInfo(room)?.participation ? 'stopParticipation' : 'recordParticipation'],
  title: () => pollsText.value.recordParticipationTitle,
  perform: controlRoom((api) => api.recordParticipation(api.room().participation === null)),
};

/** The optional record of who took part in polls and labs, and the notice about it on every screen that can answer. */
export const participation: Feature = {
  slots: {
    belowTopBar: ({ room, navigation }) =>
      getRoomInfo(room)?.participation != null &&
      !navigation.isProjector && (
        <p class="participation-notice" role="status">
          {pollsText.value.participationNotice}
        </p>
      ),
    background: ({ room }) => canManageRoom(room) && <ParticipationRecorder />,
    menuItems: ({ room }) =>
      canManageRoom(room) &&
      !isStudyGroup(room) && (
        <>
          <ActionButton action={toggleRecording} />
          <ActionButton action={saveParticipation} />
        </>
      ),
  },
  unsavedData: ({ room }) => (hasUnsavedParticipation(getRoomInfo(room)?.code) ? [saveParticipation] : []),
};

function ParticipationRecorder() {
  const room = useRoom();
  useEffect(() => followParticipation(requireRoom(room)), [room]);
  return null;
}
