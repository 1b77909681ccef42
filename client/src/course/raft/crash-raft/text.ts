import { defineText } from '../../../ui/text/language.js';

export const text = defineText('crashRaftLab', {
  votedFor: (name: string) => `voted for ${name}`,
  notVoted: 'has not voted',
  lastEntry: (index: number, term: number) => `last entry #${index}, t${term}`,
  previousEntry: (index: number, term: number) => `after #${index}, t${term}`,
  timeOut: 'Time out now',
});
