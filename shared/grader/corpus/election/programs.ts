import { readExample } from '../../testing/programs.js';
import { readStyle } from '../corpus.js';

/** Three correct solutions of the election assignment that were written independently. */
export const correctElectionPrograms = [
  readExample('election.ts'),
  readStyle('election', { file: 'derived-role.js' }),
  readStyle('election', { file: 'classes.js' }),
] as const;

/** A faulty election program that grants every vote, so that two correct candidates can win the same term. */
export const doubleVoter = `export default defineProtocol({
  onMessage(node, from, { type, term }) {
    if (type === 'RequestVote') node.send(from, { type: 'RequestVoteReply', term, voteGranted: true });
  },
});`;
