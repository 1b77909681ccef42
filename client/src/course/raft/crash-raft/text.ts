import { defineText } from '../../../ui/text/language.js';

export const text = defineText('crashRaftLab', {
  vote: (term: number, name: string | undefined) => `term ${term} vote: ${name ?? 'none'}`,
  lastEntry: (index: number, term: number) => `last entry #${index}, t${term}`,
  previousEntry: (index: number, term: number) => `after #${index}, t${term}`,
  timeOut: 'Time out now',
});
