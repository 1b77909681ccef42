import { defineText } from '../../../ui/text/language.js';

export const groupResultsText = defineText('groupResults', {
  showPicture: 'Show the picture',
  malformedPicture: 'This picture cannot be displayed.',
  doubtful: 'Doubtful: a member was removed',
  predictions: 'Predictions of the class',
  brokenBy: (count: number) => `${count} broke this rule:`,
  byGroup: 'Results by group',
  reveal: 'Reveal the answer',
  hasOutcome: 'Outcome hidden',
  correct: 'correct',
  wordedFor: (group: number) => `as asked in Group ${group}`,
  revealed: 'Has seen the answer',
  noOutcome: 'No outcome yet',
  noQuestion: 'No group has reached a question yet.',
});
