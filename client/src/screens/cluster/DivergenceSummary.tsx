import type { LogColumn } from '../../model/layout/log-strip.js';
import {
  findDivergentNodes,
  findFirstDivergence,
  findNodesWithDivergentStore,
  type NodeDigests,
} from '../../model/view-state/digests.js';
import { useCluster, useRoster, useViewStore } from '../../stores/index.js';
import { markUpNodeName, runStrings } from '../../strings/index.js';
import { Sentence } from '../../ui/Sentence.js';
import type { ClusterMember } from '../members.js';
import { findAgreementViolation } from './violation.js';

/**
 * For each displayed log index or sequence number, the nodes whose state differs from the majority's.
 * Positions at which all nodes agree are omitted.
 */
export type DivergenceByColumn = ReadonlyMap<number, ReadonlySet<string>>;

/**
 * Returns, for each displayed log index, the nodes whose store differs from the majority's after applying
 * that entry.
 */
export function findDivergentStoresByIndex(
  columns: readonly LogColumn[],
  stores: NodeDigests,
  members: readonly ClusterMember[],
): DivergenceByColumn {
  return byColumn(columns, (index) => {
    const there = members.filter(({ node }) => (node?.observation?.appliedIndex ?? 0) >= index);
    return findNodesWithDivergentStore(stores, ids(there), index);
  });
}

/** Returns, for each displayed sequence number, the replicas whose batch differs from the majority's. */
export function findDivergentBatchesBySequence(
  columns: readonly LogColumn[],
  batches: NodeDigests,
  members: readonly ClusterMember[],
): DivergenceByColumn {
  return byColumn(columns, (sequence) => {
    // Byzantine replicas would make one correct replica look like the odd one out. If correct replicas differ, neither side is right.
    const correct = ids(
      members.filter(
        ({ id, byzantineStrategies }) => byzantineStrategies === null && batches.get(id)?.has(sequence),
      ),
    );
    const isSplit =
      members.some(({ byzantineStrategies }) => byzantineStrategies !== null) &&
      findDivergentNodes(batches, correct, sequence).size > 0;
    return isSplit ? new Set(correct) : findDivergentNodes(batches, ids(members), sequence);
  });
}

function ids(members: readonly ClusterMember[]): readonly string[] {
  return members.map(({ id }) => id);
}

function byColumn(
  columns: readonly LogColumn[],
  divergentAt: (index: number) => ReadonlySet<string>,
): DivergenceByColumn {
  const indices = columns.flatMap((column) => (column.kind === 'fold' ? [] : [column.index]));
  return new Map(
    indices
      .map((index) => [index, divergentAt(index)] as const)
      .filter(([, divergent]) => divergent.size > 0),
  );
}

/** Reports in one sentence where the nodes first diverge. Renders `otherwise` while they agree. */
export function DivergenceSummary(props: {
  readonly members: readonly ClusterMember[];
  readonly of: 'stores' | 'batches';
  readonly otherwise: preact.JSX.Element;
}) {
  const cluster = useCluster();
  const viewStore = useViewStore();
  const roster = useRoster();
  const text = runStrings.value.divergence;
  const first = findFirstDivergence(viewStore.panels.value[props.of], ids(props.members));
  if (first === null) return props.otherwise;
  const isViolated = props.of === 'batches' && findAgreementViolation({ cluster, viewStore }) !== null;
  const who = first.nodes.map((id) => markUpNodeName(roster.nameOf(id)));
  return (
    <p class="entry-line divergence-line" role="status">
      <span class="divergence-mark">≠</span>{' '}
      <Sentence
        text={
          isViolated
            ? text.diverged(first.position)
            : (props.of === 'stores' ? text.entry : text.batch)(first.position, who)
        }
      />
    </p>
  );
}
