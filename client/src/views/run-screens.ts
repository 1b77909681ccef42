import './styles/run.css';

/** The screens of a run, which the page loads apart: nobody needs them to join a room. */
export { Answering } from './ask/Answering.js';
export { AskedBar } from './ask/AskedBar.js';
export { AskOwn } from './ask/AskOwn.js';
export { QuestionPage } from './ask/QuestionPage.js';
export { coverIn } from './cover/written.js';
export { ClassSize } from './exercise/ClassSize.js';
export { Exercise } from './exercise/Exercise.js';
export { GroupPreview } from './lobby/GroupChoice.js';
export { Mesh } from './lobby/Mesh.js';
export { RulesToSet } from './lobby/RulesToSet.js';
export { StartPanel } from './lobby/StartPanel.js';
export { MyNode } from './mine/MyNode.js';
export { EvidenceList } from './parts/EvidenceList.js';
export { Keys } from './parts/Keys.js';
export { RefusedList } from './parts/RefusedList.js';
export { RoomNotices } from './parts/RoomNotices.js';
export { reducers } from './reducers.js';
export { Stage } from './stage/Stage.js';
export { Replays } from './wall/Replays.js';
export { Wall } from './wall/Wall.js';
