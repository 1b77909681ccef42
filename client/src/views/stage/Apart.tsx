import { isolated, runStrings } from '../../strings/index.js';
import type { Member } from '../members.js';
import { apartAfter, apartAt, type Contents, firstApart } from '../model/contents.js';
import type { Column } from '../model/strip.js';
import { Sentence } from '../parts/Sentence.js';
import { useScreen } from '../screen.js';
import { violationOf } from './violation.js';

/** By column, who holds something else there than most; columns where all hold the same are left out. */
export type ApartBy = ReadonlyMap<number, ReadonlySet<string>>;

/** By entries, whose store is another than that of most once it has applied them. */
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

/** By sequence numbers, who has another batch than most. */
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

/** In a sentence, where nodes first hold different things; `otherwise` while they hold the same. */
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
