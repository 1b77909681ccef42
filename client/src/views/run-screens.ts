import './styles/run.css';

export { ChallengePage } from './challenge/ChallengePage.js';
export { PlaygroundSetup } from './challenge/PlaygroundSetup.js';
export { ClusterView } from './cluster/ClusterView.js';
export { GroupPreview } from './lobby/GroupChoice.js';
export { MeshDiagram } from './lobby/MeshDiagram.js';
export { PermissionsEditor } from './lobby/PermissionsEditor.js';
export { StartPanel } from './lobby/StartPanel.js';
export { MyNodeScreen } from './my-node/MyNodeScreen.js';
export { EvidenceList } from './parts/EvidenceList.js';
export { RejectedUpdatesList } from './parts/RejectedUpdatesList.js';
export { RoomNotices } from './parts/RoomNotices.js';
export { ShortcutList } from './parts/ShortcutList.js';
export { NewPollForm } from './polls/NewPollForm.js';
export { PollBar } from './polls/PollBar.js';
export { PollPage } from './polls/PollPage.js';
/** The entry point of the lazy chunk with the screens of a run, none of which is needed to join a room. */
export { PollResolver } from './polls/PollResolver.js';
export { ProjectorReplaySync } from './projector/ProjectorReplaySync.js';
export { ProjectorView } from './projector/ProjectorView.js';
export { enableRedaction } from './redaction/redact.js';
export { reducers } from './reducers.js';
