import type { LogColumn } from '../../model/layout/log-strip.js';
import { findFirstDivergence, type NodeDigests } from '../../model/view-state/digests.js';
import { Sentence } from '../../ui/Sentence.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import type { PanelProps } from '../protocol-view.js';
import './node-table.css';

/**
 * For each displayed log index or sequence number, the nodes whose state differs from the majority's.
 * Positions at which all nodes agree are omitted.
 */
export type DivergenceByColumn = ReadonlyMap<number, ReadonlySet<string>>;

export function findDivergenceByColumn(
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
export function DivergenceSummary(
  props: PanelProps & {
    readonly digests: NodeDigests;
    readonly describe: (position: number, names: readonly string[]) => string;
    readonly otherwise: preact.JSX.Element;
  },
) {
  const { members, nameOf } = props.run;
  const first = findFirstDivergence(
    props.digests,
    members.map(({ id }) => id),
  );
  if (first === null) return props.otherwise;
  const names = first.nodes.map((id) => markUpNodeName(nameOf(id)));
  return (
    <p class="entry-line divergence-line" role="status">
      <span class="divergence-mark">≠</span> <Sentence text={props.describe(first.position, names)} />
    </p>
  );
}
