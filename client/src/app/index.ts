export { mountNetworkCheck, type NetworkCheckPage } from '../features/network-check/views/mount.js';
export { getViewedTimelinePosition, showTimelinePosition } from '../features/playground/viewed-position.js';
export { mountRecordingViewer } from '../features/recordings/mount.js';
export type { RecordingLoader } from '../features/recordings/RecordedPage.js';
export { RecordedScreen } from '../features/recordings/recorded-screen.js';
export { mountQuiz } from '../lessons/quiz/views/mount.js';
export type { QuizState } from '../lessons/quiz/views/QuizPage.js';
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
} from '../screens/app.js';
export { onFileDropped } from '../ui/file-drop.js';
export { canKeepScreenOn, keepScreenAwake } from '../ui/keep-awake.js';
export { mountApp } from './mount.js';
