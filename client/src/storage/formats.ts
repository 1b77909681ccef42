import * as code from './code.js';
import type { Format } from './format.js';
import * as plans from './plans.js';
import * as progress from './progress.js';
import { classRecords, countedStudents } from './records.js';
import * as rooms from './rooms.js';
import { serverVersions } from './server-version.js';
import * as settings from './settings.js';

/** Every format in web storage, in the order of the privacy page. */
export const formats: readonly Format[] = [
  rooms.aliases,
  rooms.participantName,
  rooms.hostName,
  rooms.roomUsage,
  rooms.roomErasures,
  rooms.watcherSessions,
  classRecords,
  countedStudents,
  plans.storedPlan,
  plans.planPosition,
  plans.storedAnswerKey,
  plans.situationDrafts,

  settings.storedLanguage,
  settings.storedTheme,
  settings.storedSuggestions,
  settings.invitationAddress,
  settings.checkedDeviceId,
  serverVersions,

  progress.storedCompletions,
  progress.storedBookmarks,
  progress.storedLabs,
  progress.storedQuizAttempts,

  code.drafts,
  code.draftVersions,
  code.uneditedDrafts,
  code.downloadedDrafts,
  code.playedDrafts,
  code.startingProgram,
  code.programConsents,
  code.passedStages,
  code.shownHints,
  code.recentCourses,
];
