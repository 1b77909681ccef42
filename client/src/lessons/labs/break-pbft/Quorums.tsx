import { useState } from 'preact/hooks';
import { requestIndexes } from '../../../features/byzantine/manual/slot-messages.js';
import { manualText } from '../../../features/byzantine/manual/text.js';
import { useRoster } from '../../../stores/index.js';
import { Button } from '../../../ui/Button.js';
import { OverlapFigure } from '../../pbft/why-3f-plus-1/OverlapFigure.js';
import { overlapText } from '../../pbft/why-3f-plus-1/text.js';
import { without } from '../../stage/nodes.js';
import type { RoundViewProps } from '../lab.js';
import { text } from './text.js';
import './break-pbft.css';

/** Returns four replicas and their names. A smaller group is filled up with numbered replicas. */
function useReplicas(players: readonly string[]) {
  const roster = useRoster();
  const at = (i: number): string => players[i] ?? text.value.figure.replica(i + 1);
  const nameOf = (node: string): string => (players.includes(node) ? roster.nameOf(node) : node);
  return { replicas: [at(0), at(1), at(2), at(3)] as const, nameOf };
}

/** Lets the user choose a quorum for each request, and draws their overlap. */
export function QuorumPicker({ players, self, onComplete }: RoundViewProps) {
  const { replicas, nameOf } = useReplicas(players);
  const { figure } = text.value;
  const { requests } = manualText.value;
  // A spectator cannot choose, and sees the smallest overlap.
  const [omitted, setOmitted] = useState({ 0: replicas[3], 1: replicas[self === null ? 2 : 3] });
  const both = without(replicas, omitted[0], omitted[1]);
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
                onClick={() => setOmitted({ ...omitted, [request]: node })}
              >
                {nameOf(node)}
              </Button>
            ))}
          </fieldset>
        ))}
      {self !== null && both.length === 2 && (
        <Button kind="main" onClick={() => onComplete()}>
          {figure.smallest}
        </Button>
      )}
    </div>
  );
}

/** Draws the best attack of one Byzantine replica beside that of two. */
export function QuorumComparison({ players }: RoundViewProps) {
  const {
    replicas: [a, b, c, d],
    nameOf,
  } = useReplicas(players);
  const { requests } = manualText.value;
  const describe = (title: string, votes: number) => ({
    title,
    note: text.value.figure.votes(votes),
    isQuorum: votes >= 3,
  });
  const attacks = [
    { onlyA: [b, c], both: [a], onlyB: [d] },
    { onlyA: [c], both: [a, b], onlyB: [d] },
  ];
  return (
    <div class="quorum-comparison">
      {attacks.map((sets) => (
        <OverlapFigure
          key={sets.both.length}
          title={text.value.figure.suppose(sets.both.length)}
          sets={sets}
          a={describe(requests[0], sets.onlyA.length + sets.both.length)}
          b={describe(requests[1], sets.onlyB.length + sets.both.length)}
          bothTitle={overlapText.value.votedTwice}
          labels={{ nameOf, isKnownByzantine: (node) => sets.both.includes(node) }}
        />
      ))}
    </div>
  );
}
