import { byzantineQuorumSize, type NodeId } from '@quorate/shared/core';
import type { ComponentChildren } from 'preact';
import type { DisplayedRun } from '../../../protocols/protocol-view.js';
import { useDisplayedRun } from '../../../screens/use-displayed-run.js';
import { ByzantineIcon } from '../../../ui/byzantine-marks.js';
import { type Overlap, overlapText, type Votes } from './text.js';
import './overlap-figure.css';

/** Draws two quorums that overlap in f + 1 replicas. */
export function QuorumsFigure({ facts }: { readonly facts: Overlap }) {
  const text = overlapText.value;
  const describe = (name: string, only: readonly NodeId[]): SetCaption => ({
    title: text.quorum(name, only.length + facts.both.length, countReplicas(facts)),
    isQuorum: true,
  });
  return (
    <OverlapFigure
      title={text.quorums}
      sets={facts}
      a={describe('A', facts.onlyA)}
      b={describe('B', facts.onlyB)}
      bothTitle={text.shared(facts.both.length)}
    />
  );
}

/** Draws the replicas that voted for each of two conflicting orders, and states whether agreement holds. */
export function VotesFigure({ facts }: { readonly facts: Votes }) {
  const text = overlapText.value;
  const quorum = byzantineQuorumSize(countReplicas(facts));
  const describe = (title: string, only: readonly NodeId[]): SetCaption => {
    const votes = only.length + facts.both.length;
    return { title, note: text.tally(votes, quorum), isQuorum: votes >= quorum };
  };
  const a = describe(text.order(facts.pizza, facts.tea), facts.onlyA);
  const b = describe(text.order(facts.tea, facts.pizza), facts.onlyB);
  const isViolated = a.isQuorum && b.isQuorum;
  return (
    <OverlapFigure title={text.votes} sets={facts} a={a} b={b} bothTitle={text.votedTwice}>
      <p class={`overlap-verdict ${isViolated ? 'violated' : ''}`}>
        {isViolated ? text.violated : text.holds}
      </p>
    </OverlapFigure>
  );
}

type NodeLabels = Pick<DisplayedRun, 'nameOf' | 'isKnownByzantine'>;
type SetCaption = { readonly title: string; readonly note?: string; readonly isQuorum: boolean };

/** Draws a Venn diagram of two sets of replicas, with A above B. */
export function OverlapFigure(props: {
  readonly title: string;
  readonly sets: Overlap;
  readonly a: SetCaption;
  readonly b: SetCaption;
  readonly bothTitle: string;
  /** Replaces the displayed run's names and Byzantine marks. */
  readonly labels?: NodeLabels;
  readonly children?: ComponentChildren;
}) {
  const run = useDisplayedRun();
  const { title, sets, a, b, labels = run } = props;
  return (
    <section class="panel overlap-figure" aria-label={title}>
      <h2>{title}</h2>
      <div class="overlap-sets">
        <div class={`overlap-outline upper ${a.isQuorum ? '' : 'short'}`} />
        <div class={`overlap-outline lower ${b.isQuorum ? '' : 'short'}`} />
        <Region labels={labels} part="upper" title={a.title} note={a.note} nodes={sets.onlyA} />
        <Region labels={labels} part="shared" title={props.bothTitle} nodes={sets.both} />
        <Region labels={labels} part="lower" title={b.title} note={b.note} nodes={sets.onlyB} />
      </div>
      {props.children}
    </section>
  );
}

function Region(props: {
  readonly part: 'upper' | 'shared' | 'lower';
  readonly title: string;
  readonly note?: string | undefined;
  readonly nodes: readonly NodeId[];
  readonly labels: NodeLabels;
}) {
  const { nameOf, isKnownByzantine } = props.labels;
  return (
    <div class={`overlap-region ${props.part}`}>
      <p>
        <strong>{props.title}</strong> {props.note}
      </p>
      <ul>
        {props.nodes.map((node) => (
          <li key={node}>
            <span class="clip">{nameOf(node)}</span>
            {isKnownByzantine(node) && (
              <>
                <ByzantineIcon />
                <span class="visually-hidden">{overlapText.value.byzantine}</span>
              </>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}

function countReplicas({ onlyA, both, onlyB }: Overlap): number {
  return onlyA.length + both.length + onlyB.length;
}
