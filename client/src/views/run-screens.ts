import './styles/run.css';

/** The entry point of the lazy chunk with the screens of a run, none of which is needed to join a room. */
export { Answering as PollResolver } from './ask/Answering.js';
export { AskedBar as PollBar } from './ask/AskedBar.js';
export { AskOwn as NewPollForm } from './ask/AskOwn.js';
export { QuestionPage as PollPage } from './ask/QuestionPage.js';
export { coverIn } from './cover/written.js';
export { ClassSize as PlaygroundSetup } from './exercise/ClassSize.js';
export { Exercise as ChallengePage } from './exercise/Exercise.js';
export { GroupPreview } from './lobby/GroupChoice.js';
export { Mesh as MeshDiagram } from './lobby/Mesh.js';
export { RulesToSet as PermissionsEditor } from './lobby/RulesToSet.js';
export { StartPanel } from './lobby/StartPanel.js';
export { MyNode } from './mine/MyNode.js';
export { EvidenceList } from './parts/EvidenceList.js';
export { Keys as ShortcutList } from './parts/Keys.js';
export { RefusedList } from './parts/RefusedList.js';
export { RoomNotices } from './parts/RoomNotices.js';
export { reducers } from './reducers.js';
export { Stage as ClusterView } from './stage/Stage.js';
export { Replays as ReplayFollower } from './wall/Replays.js';
export { Wall as ProjectorView } from './wall/Wall.js';
