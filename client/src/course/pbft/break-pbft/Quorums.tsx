import { useState } from 'preact/hooks';
import type { RoundViewProps } from '../../../activities/lab/lab.js';
import { without } from '../../../activities/stage/nodes.js';
import { type Overlap, overlap } from '../../../figure/parts/overlap.js';
import { ShapeView } from '../../../figure/ShapeView.js';
import { fontSize } from '../../../figure/shapes.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { Button } from '../../../ui/Button.js';
import { useIsNarrow } from '../../../ui/hooks/media-queries.js';
import { Tabs } from '../../../ui/Tabs.js';
import { useRoster, useStores } from '../../../workbench/stores/index.js';
import { findPlayedRoles, type PlayerCount, roleFacts } from './roles.js';
import { formatRequest } from './slot/SlotTables.js';
import { requestIndexes } from './slot/slot-messages.js';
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
  const requests = [formatRequest(0), formatRequest(1)] as const;
  // A spectator cannot choose, and sees the smallest overlap.
  const [omitted, setOmitted] = useState({ 0: replicas[3], 1: replicas[self === null ? 2 : 3] });
  const both = without(replicas, omitted[0], omitted[1]);
  const describe = (request: 0 | 1, tone: number) => ({
    label: figure.quorumFor(requests[request]),
    tone,
    ids: without(replicas, omitted[request]),
    isQuorum: true,
  });
  const omit = (next: typeof omitted): void => {
    setOmitted(next);
    onAnswer(next[0] === next[1] ? 'larger' : 'smallest');
  };
  return (
    <div class="secret-round">
      <OverlapView
        title={figure.quorums}
        actors={replicas.map((id) => ({ id, name: nameOf(id) }))}
        sets={[describe(0, getValueTone('pizza')), describe(1, getValueTone('tea'))]}
        sharedLabel={figure.inBoth(both.length)}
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

/** Draws the best attack of one Byzantine replica beside that of two. A phone shows one at a time. */
export function QuorumComparison({ facts }: RoundViewProps) {
  const [shown, show] = useState<'1' | '2'>('1');
  const { quorums, suppose } = text.value.figure;
  if (useIsNarrow())
    return (
      <div class="quorum-comparison tabbed">
        <Tabs
          label={quorums}
          of={[
            ['1', suppose(1)],
            ['2', suppose(2)],
          ]}
          shown={shown}
          show={show}
        />
        <BestAttack facts={facts} count={shown === '1' ? 1 : 2} />
      </div>
    );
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
  const requests = [formatRequest(0), formatRequest(1)] as const;
  // The figure follows the group's own attack if that split the correct replicas.
  const split = count === 1 && facts[roleFacts.loneTeaVotes] === 2 ? 2 : 3;
  const describe = (request: string, tone: number, correct: readonly string[]) => {
    const ids = [...replicas.slice(0, count), ...correct];
    return { label: `${request}: ${figure.votes(ids.length)}`, tone, ids, isQuorum: ids.length >= 3 };
  };
  return (
    <OverlapView
      title={wasPlayed ? figure.bestAttack(count) : figure.suppose(count)}
      actors={replicas.map((id, i) => ({ id, name: nameOf(id), isByzantine: i < count }))}
      sets={[
        describe(requests[0], getValueTone('pizza'), replicas.slice(count, split)),
        describe(requests[1], getValueTone('tea'), replicas.slice(split)),
      ]}
      sharedLabel={figure.votesTwice}
    />
  );
}

/** Shows the lessons' overlap panel at nearly its minimum size, which leaves space for the lab's controls. */
function OverlapView({ title, ...spec }: Overlap & { readonly title: string }) {
  const { selection } = useStores();
  const { minSize, draw } = overlap(spec);
  // At the minimum height, two cards would cross their set's outline.
  const size = { ...minSize, height: minSize.height + 20 };
  return (
    <section class="panel quorum-overlap">
      <h2>{title}</h2>
      <svg viewBox={`0 0 ${size.width} ${size.height}`} font-size={fontSize} aria-label={title}>
        {draw({ x: 0, y: 0, ...size }).map((shape, i) => (
          <ShapeView
            key={i}
            shape={shape}
            onSelect={(subject) => subject.link === undefined && selection.inspect(subject)}
          />
        ))}
      </svg>
    </section>
  );
}
