export type {
  ActiveFault,
  PlaygroundNavigation,
  AnswerTable,
  App,
  PlaygroundBranch,
  PlaygroundAction,
  ChallengeControls,
  ChallengeState,
  FreePlaygroundControls,
  AnswerGrade,
  StoredIdentity,
  AppNotice,
  AppError,
  PlaygroundControls,
} from './app.js';
export type { QuizState } from './be-node/BeNode.js';
export { mountQuiz } from './be-node/mount.js';
export { showTimelinePosition, viewedTimelinePosition } from './branches/looked-at.js';
export { type NetworkCheckPage, mountNetworkCheck } from './check/mount.js';
export { keepScreenAwake, canKeepScreenOn } from './keep-awake.js';
export { mountApp } from './mount.js';
export { onFileDropped } from './parts/dropped.js';
export { mountRecordingViewer } from './recorded/mount.js';
export type { RecordingLoader } from './recorded/RecordedPage.js';
export { RecordedScreen } from './recorded/recorded-screen.js';
