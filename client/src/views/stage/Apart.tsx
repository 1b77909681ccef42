import { isolated, runStrings } from '../../strings/index.js';
import type { Member } from '../members.js';
import { apartAfter, apartAt, type Contents, firstApart } from '../model/contents.js';
import type { Column } from '../model/strip.js';
import { Sentence } from '../parts/Sentence.js';
import { useScreen } from '../screen.js';
import { violationOf } from './violation.js';

/** The nodes that differ from the majority in each column. Columns in which all nodes agree are omitted. */
export type ApartBy = ReadonlyMap<number, ReadonlySet<string>>;

/**
 * Returns, for each displayed log index, the nodes whose store differs from the majority's after applying
 * that entry.
 */
export function storesApart(
  columns: readonly Column[],
  stores: Contents,
  members: readonly Member[],
): ApartBy {
  return byColumn(columns, (index) => {
    const there = members.filter(({ node }) => (node?.observation?.appliedIndex ?? 0) >= index);
    return apartAfter(stores, ids(there), index);
  });
}

/** Returns, for each displayed sequence number, the replicas whose batch differs from the majority's. */
export function batchesApart(
  columns: readonly Column[],
  batches: Contents,
  members: readonly Member[],
): ApartBy {
  return byColumn(columns, (sequence) => {
    // Byzantine replicas would make one correct replica look like the odd one out. If correct replicas differ, neither side is right.
    const correct = ids(members.filter(({ id, lie }) => lie === null && batches.get(id)?.has(sequence)));
    const isSplit = members.some(({ lie }) => lie !== null) && apartAt(batches, correct, sequence).size > 0;
    return isSplit ? new Set(correct) : apartAt(batches, ids(members), sequence);
  });
}

function ids(members: readonly Member[]): readonly string[] {
  return members.map(({ id }) => id);
}

function byColumn(columns: readonly Column[], apartOf: (index: number) => ReadonlySet<string>): ApartBy {
  const indices = columns.flatMap((column) => (column.kind === 'fold' ? [] : [column.index]));
  return new Map(
    indices.map((index) => [index, apartOf(index)] as const).filter(([, apart]) => apart.size > 0),
  );
}

/** Reports in one sentence where the nodes first diverge. Renders `otherwise` while they agree. */
export function ApartLine(props: {
  readonly members: readonly Member[];
  readonly of: 'stores' | 'batches';
  readonly otherwise: preact.JSX.Element;
}) {
  const screen = useScreen();
  const text = runStrings.value.apart;
  const first = firstApart(screen.store.panels.value[props.of], ids(props.members));
  if (first === null) return props.otherwise;
  const isViolated = props.of === 'batches' && violationOf(screen) !== null;
  const who = first.nodes.map((id) => isolated(screen.nameOf(id)));
  return (
    <p class="entry-line apart-line" role="status">
      <span class="apart-mark">≠</span>{' '}
      <Sentence
        text={
          isViolated
            ? text.diverged(first.place)
            : (props.of === 'stores' ? text.entry : text.batch)(first.place, who)
        }
      />
    </p>
  );
}
