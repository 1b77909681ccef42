import { defineText } from '../../ui/text/language.js';

export const pbftFigureText = defineText('pbftFigure', {
  primary: 'primary',
  backup: 'backup',
  request: 'request',
  reply: 'reply',
  result: 'result',
  view: (view: number) => `view ${view}`,
  voteNote: (quorum: number) => `Circles: matching votes, own included. Quorum: ${quorum}.`,
  prepareSum: (name: string, received: number) =>
    `${name}’s ${received + 2} = pre-prepare + own prepare + ${received} received`,
  prepared: 'prepared',
  noQuorum: 'no quorum',
  executed: 'executed',
});
