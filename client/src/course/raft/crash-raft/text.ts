import { defineText } from '../../../ui/text/language.js';

export const text = defineText('crashRaftLab', {
  roles: {
    follower: (term: number) => `follower, term ${term}`,
    candidate: (term: number) => `candidate, term ${term}`,
    leader: (term: number) => `leader, term ${term}`,
  },
  votedFor: (name: string, term: number) => `vote in term ${term}: ${name}`,
  notVoted: 'has not voted',
  messages: {
    requestVote: (term: number, index: number, lastTerm: number) =>
      `RequestVote, term ${term}\nlast entry: index ${index}, term ${lastTerm}`,
    vote: { yes: 'granted', no: 'refused' },
    append: (commands: string, index: number, term: number) =>
      `AppendEntries: ${commands}\nafter index ${index}, term ${term}`,
    appended: { yes: 'accepted', no: 'rejected' },
  },
  timeOut: 'Time out now',
});
