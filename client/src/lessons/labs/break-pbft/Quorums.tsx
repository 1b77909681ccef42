import { useState } from 'preact/hooks';
import { requestIndexes } from '../../../features/byzantine/manual/slot-messages.js';
import { manualText } from '../../../features/byzantine/manual/text.js';
import { useRoster } from '../../../stores/index.js';
import { Button } from '../../../ui/Button.js';
import { OverlapFigure } from '../../pbft/why-3f-plus-1/OverlapFigure.js';
import { overlapText } from '../../pbft/why-3f-plus-1/text.js';
import { without } from '../../stage/nodes.js';
import type { RoundViewProps } from '../lab.js';
import { findPlayedRoles, type PlayerCount, roleFacts } from './roles.js';
import { text } from './text.js';
import './break-pbft.css';

/** Returns the replicas of an attack, the Byzantine ones first. They are numbered if the group did not play it. */
function useReplicas(facts: RoundViewProps['facts'], count: PlayerCount) {
  const roster = useRoster();
  const played = findPlayedRoles(facts, count);
  const nameOf = (node: string): string => (played === undefined ? node : roster.nameOf(node));
  return { replicas: played ?? (['R1', 'R2', 'R3', 'R4'] as const), nameOf, wasPlayed: played !== undefined };
}

/** Lets the user choose a quorum for each request, and draws their overlap. */
export function QuorumPicker({ facts, self, onAnswer }: RoundViewProps) {
  const { replicas, nameOf } = useReplicas(facts, 2);
  const { figure } = text.value;
  const { requests } = manualText.value;
  // A spectator cannot choose, and sees the smallest overlap.
  const [omitted, setOmitted] = useState({ 0: replicas[3], 1: replicas[self === null ? 2 : 3] });
  const both = without(replicas, omitted[0], omitted[1]);
  const omit = (next: typeof omitted): void => {
    setOmitted(next);
    onAnswer(next[0] === next[1] ? 'larger' : 'smallest');
  };
  return (
    <div class="secret-round">
      <OverlapFigure
        title={overlapText.value.quorums}
        sets={{ onlyA: without([omitted[1]], omitted[0]), both, onlyB: without([omitted[0]], omitted[1]) }}
        a={{ title: figure.quorumFor(requests[0]), isQuorum: true }}
        b={{ title: figure.quorumFor(requests[1]), isQuorum: true }}
        bothTitle={figure.inBoth(both.length)}
        labels={{ nameOf, isKnownByzantine: () => false }}
      />
      {self !== null &&
        requestIndexes.map((request) => (
          <fieldset key={request} class="secret-options">
            <legend>{figure.leaveOut(requests[request])}</legend>
            {replicas.map((node) => (
              <Button
                key={node}
                label={figure.without(nameOf(node))}
                pressed={omitted[request] === node}
                onClick={() => omit({ ...omitted, [request]: node })}
              >
                {nameOf(node)}
              </Button>
            ))}
          </fieldset>
        ))}
    </div>
  );
}

/** Draws the best attack of one Byzantine replica beside that of two. */
export function QuorumComparison({ facts }: RoundViewProps) {
  return (
    <div class="quorum-comparison">
      <BestAttack facts={facts} count={1} />
      <BestAttack facts={facts} count={2} />
    </div>
  );
}

function BestAttack({ facts, count }: Pick<RoundViewProps, 'facts'> & { readonly count: PlayerCount }) {
  const { replicas, nameOf, wasPlayed } = useReplicas(facts, count);
  const { figure } = text.value;
  const { requests } = manualText.value;
  // The figure follows the group's own attack if that split the correct replicas.
  const split = count === 1 && facts[roleFacts.loneTeaVotes] === 2 ? 2 : 3;
  const sets = {
    both: replicas.slice(0, count),
    onlyA: replicas.slice(count, split),
    onlyB: replicas.slice(split),
  };
  const describe = (title: string, votes: number) => ({
    title,
    note: figure.votes(votes),
    isQuorum: votes >= 3,
  });
  return (
    <OverlapFigure
      title={wasPlayed ? figure.bestAttack(count) : figure.suppose(count)}
      sets={sets}
      a={describe(requests[0], sets.onlyA.length + count)}
      b={describe(requests[1], sets.onlyB.length + count)}
      bothTitle={figure.votesTwice}
      labels={{ nameOf, isKnownByzantine: (node) => sets.both.includes(node) }}
    />
  );
}
