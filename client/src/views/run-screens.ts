import './styles/run.css';

/** The entry point of the lazy chunk with the screens of a run, none of which is needed to join a room. */
export { PollResolver as PollResolver } from './ask/Answering.js';
export { PollBar as PollBar } from './ask/AskedBar.js';
export { NewPollForm as NewPollForm } from './ask/AskOwn.js';
export { PollPage as PollPage } from './ask/QuestionPage.js';
export { enableRedaction } from './cover/written.js';
export { PlaygroundSetup as PlaygroundSetup } from './exercise/ClassSize.js';
export { ChallengePage as ChallengePage } from './exercise/Exercise.js';
export { GroupPreview } from './lobby/GroupChoice.js';
export { MeshDiagram as MeshDiagram } from './lobby/Mesh.js';
export { PermissionsEditor as PermissionsEditor } from './lobby/RulesToSet.js';
export { StartPanel } from './lobby/StartPanel.js';
export { MyNode } from './mine/MyNode.js';
export { EvidenceList } from './parts/EvidenceList.js';
export { ShortcutList as ShortcutList } from './parts/Keys.js';
export { RefusedList } from './parts/RefusedList.js';
export { RoomNotices } from './parts/RoomNotices.js';
export { reducers } from './reducers.js';
export { ClusterView as ClusterView } from './stage/Stage.js';
export { ReplayFollower as ReplayFollower } from './wall/Replays.js';
export { ProjectorView as ProjectorView } from './wall/Wall.js';
