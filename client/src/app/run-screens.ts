import '../screens/styles/run.css';

export { EvidenceList } from '../features/byzantine/EvidenceList.js';
export { GroupPreview } from '../features/groups/GroupChoice.js';
export { PlaygroundSetup } from '../features/playground/PlaygroundSetup.js';
export { NewPollForm } from '../features/polls/NewPollForm.js';
export { PollBar } from '../features/polls/PollBar.js';
export { PollPage } from '../features/polls/PollPage.js';
/** The entry point of the lazy chunk with the screens of a run, none of which is needed to join a room. */
export { PollResolver } from '../features/polls/PollResolver.js';
export { ChallengePage } from '../lessons/challenges/views/ChallengePage.js';
export { ClusterView } from '../screens/cluster/ClusterView.js';
export { MeshDiagram } from '../screens/lobby/MeshDiagram.js';
export { PermissionsEditor } from '../screens/lobby/PermissionsEditor.js';
export { StartPanel } from '../screens/lobby/StartPanel.js';
export { RejectedUpdatesList } from '../screens/parts/RejectedUpdatesList.js';
export { RoomNotices } from '../screens/parts/RoomNotices.js';
export { ShortcutList } from '../screens/parts/ShortcutList.js';
export { MyNodeScreen } from '../screens/phone/MyNodeScreen.js';
export { ProjectorReplaySync } from '../screens/projector/ProjectorReplaySync.js';
export { ProjectorView } from '../screens/projector/ProjectorView.js';
export { reducers } from '../screens/reducers.js';
export { enableRedaction } from '../ui/redaction/redact.js';
