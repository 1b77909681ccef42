import { defineText } from '../../ui/text/language.js';

export const raftFigureText = defineText('raftFigure', {
  election: {
    heartbeat: 'heartbeat\nresets timer',
    timeLeft: (ms: number) => `${ms} ms left`,
    waited: (ms: number) => `timeout: ${ms} ms`,
    votedFor: (name: string) => `voted for ${name}`,
    timedOut: 'timed out first',
    ownVote: (others: number) => (others === 0 ? 'own vote' : `own + ${others}`),
    formerLeader: (term: number) => `led term ${term}`,
  },
  role: (role: string, term: number) => `${role}, term ${term}`,
  lastEntry: (index: number, term: number) => `last: index ${index}, term ${term}`,
  hadApplied: (command: string) => `had applied ${command}`,
  granted: 'vote granted',
  alreadyVoted: 'no: already voted',
  logBehind: 'no: your log is behind',
  refused: 'vote refused',
});
