export type {
  ActiveFault,
  App,
  AppError,
  AppNotice,
  ChallengeControls,
  ChallengeState,
  FreePlaygroundControls,
  GradedSubmissions,
  PlaygroundAction,
  PlaygroundBranch,
  PlaygroundControls,
  PlaygroundNavigation,
  StoredIdentity,
  SubmissionGrade,
} from './app.js';
export { getViewedTimelinePosition, showTimelinePosition } from './branches/viewed-position.js';
export { canKeepScreenOn, keepScreenAwake } from './keep-awake.js';
export { mountApp } from './mount.js';
export { mountNetworkCheck, type NetworkCheckPage } from './network-check/mount.js';
export { onFileDropped } from './parts/file-drop.js';
export { mountQuiz } from './quiz/mount.js';
export type { QuizState } from './quiz/QuizPage.js';
export { mountRecordingViewer } from './recorded/mount.js';
export type { RecordingLoader } from './recorded/RecordedPage.js';
export { RecordedScreen } from './recorded/recorded-screen.js';
