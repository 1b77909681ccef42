import { defineText } from '../../ui/text/language.js';

export const pbftFigureText = defineText('pbftFigure', {
  primary: 'primary',
  backup: 'backup',
  request: 'request',
  reply: 'reply',
  result: 'result',
  view: (view: number) => `view ${view}`,
  voteNote: (quorum: number) => `Circles: matching votes, own included. Quorum: ${quorum}.`,
  prepared: 'prepared',
  noQuorum: 'no quorum',
  executed: 'executed',
});
