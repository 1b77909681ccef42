import { leadersOf } from '../headline.js';
import { isLeading } from '../story.js';
import { lackedBy, membersOf, upOf } from './lookups.js';
import { type Family, nothingMs, placeOf } from './question.js';

/** Poll templates about the next leader. */
export const elections = {
  /** Offered when at least two nodes are candidates in the same term. */
  'who-wins': {
    offer: ({ story }) => {
      const asking = membersOf(story, ({ isUp, role }) => isUp && role === 'candidate');
      const reign = Math.max(...asking.map(([, member]) => member.reign));
      const rivals = asking.filter(([, member]) => member.reign === reign).map(([node]) => node);
      if (rivals.length < 2 || leadersOf(story).length > 0) return null;
      return { about: [String(reign)], choices: [...rivals, 'nobody'] };
    },
    answer: ({ about: [reign], choices }, { story }) => {
      const [leader] = membersOf(story, (member) => isLeading(member) && member.reign === Number(reign));
      if (leader !== undefined) return placeOf(choices, leader[0]);
      const isOver = membersOf(story, (member) => member.isUp && member.reign > Number(reign)).length > 0;
      return isOver ? placeOf(choices, 'nobody') : null;
    },
  },
  /** Offered when the leader has crashed. */
  'who-leads': {
    offer: ({ story, protocol, quorum, patience, underWay, isStuck }) => {
      const last = story.moments.findLast(({ kind }) => kind === 'leads');
      if (last?.kind !== 'leads' || leadersOf(story).length > 0 || isStuck === true) return null;
      // Wait for the leader's last heartbeat: it resets the election timeouts, which determine the first
      // candidate.
      if (underWay.has(last.node) && story.members.get(last.node)?.isUp === false) return null;
      const up = quorum.voters.filter((node) => story.members.get(node)?.isUp);
      const isEven = up.every((node) => lackedBy(story, { ...quorum, voters: up }, node) === null);
      // ZAB elects the node with the most complete log. If all logs are equal, students cannot predict the
      // winner.
      if (protocol === 'zab' && isEven) return null;
      // PBFT backups run their view-change timer only while a request is pending.
      return !up.some((node) => patience.has(node))
        ? null
        : { about: [last.node, String(last.reign)], choices: [...up, 'nobody'] };
    },
    answer: ({ about: [, reign], choices }, { story, quorum, watchedMs }) => {
      const [leader] = leadersOf(story);
      if (leader !== undefined)
        return (story.members.get(leader)?.reign ?? 0) > Number(reign) ? placeOf(choices, leader) : null;
      return upOf(story, quorum) < quorum.needed && watchedMs >= nothingMs
        ? placeOf(choices, 'nobody')
        : null;
    },
  },
} satisfies Family;
