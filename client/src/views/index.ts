export type {
  ActiveFault,
  AlonePages,
  AnswerTable,
  App,
  Branch,
  Done,
  ExerciseLab,
  Exercising,
  FreeLab,
  Grade,
  KeptName,
  Notice,
  Problem,
  SoloLab,
} from './app.js';
export type { NodeRun } from './be-node/BeNode.js';
export { mountNode } from './be-node/mount.js';
export { lookAt, lookedAt } from './branches/looked-at.js';
export { type CheckPage, mountCheck } from './check/mount.js';
export { keepAwake, staysOn } from './keep-awake.js';
export { mount } from './mount.js';
export { onDropped } from './parts/dropped.js';
export { mountRecorded } from './recorded/mount.js';
export type { RecordedRuns } from './recorded/RecordedPage.js';
export { RecordedScreen } from './recorded/recorded-screen.js';
