import { findLeaders } from '../../../model/narration/current-state.js';
import { countRunningVoters, findLastCommandMissingFromNode } from './lookups.js';
import { findChoiceIndex, type PollTemplates, pollNoProgressTimeoutMs } from './poll-template.js';

/** Poll templates about the next leader. */
export const electionPollTemplates = {
  /** Asks the class which node will be the next leader. Offered when the leader has crashed. */
  'next-leader': {
    offer: ({ narration, protocol, quorum, electionTimeouts, sendersInFlight, isStuck }) => {
      const last = narration.events.findLast(({ kind }) => kind === 'elected');
      if (last?.kind !== 'elected' || findLeaders(narration).length > 0 || isStuck === true) return null;
      // Wait for the leader's last heartbeat: it resets the election timeouts, which determine the first
      // candidate.
      if (sendersInFlight.has(last.node) && narration.members.get(last.node)?.isUp === false) return null;
      const up = quorum.voters.filter((node) => narration.members.get(node)?.isUp);
      const isEven = up.every(
        (node) => findLastCommandMissingFromNode(narration, { ...quorum, voters: up }, node) === null,
      );
      // If only the logs decide and they are all equal, students cannot predict the winner.
      if (protocol.election?.comparesLogs === true && !protocol.election.hasTimeout && isEven) return null;
      // Some protocols run their timer only while a request is pending. An election timeout is missing only
      // while a breakpoint holds it.
      const willElect = up.some(
        (node) => protocol.election?.hasTimeout === true || electionTimeouts.has(node),
      );
      return willElect ? { about: [last.node, String(last.epoch)], choices: [...up, 'nobody'] } : null;
    },
    answer: ({ about: [, epoch], choices }, { narration, quorum, watchedMs }) => {
      const [leader] = findLeaders(narration);
      if (leader !== undefined)
        return (narration.members.get(leader)?.epoch ?? 0) > Number(epoch)
          ? findChoiceIndex(choices, leader)
          : null;
      return countRunningVoters(narration, quorum) < quorum.needed && watchedMs >= pollNoProgressTimeoutMs
        ? findChoiceIndex(choices, 'nobody')
        : null;
    },
  },
} satisfies PollTemplates;
