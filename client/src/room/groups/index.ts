export { GroupFacts } from './group-facts.js';
export { GroupReports } from './group-reports.js';
export { GroupSync } from './group-sync.js';
export { PollAnswers } from './polls/poll-answers.js';
export {
  emptyStoredAnswers,
  type StoredPollAnswers,
  StoredPollAnswersSchema,
} from './polls/stored-answers.js';
