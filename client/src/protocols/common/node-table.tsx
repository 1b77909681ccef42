import type { ComponentChildren } from 'preact';
import type { LogColumn } from '../../model/layout/log-strip.js';
import { isNodeShownAsRunning } from '../../model/layout/node-appearance.js';
import type { Member } from '../../model/membership/member.js';
import { findFirstDivergence, type NodeDigests } from '../../model/view-state/digests.js';
import { findCurrentLeader } from '../../model/view-state/state.js';
import { ByzantineIcon } from '../../ui/byzantine-marks.js';
import { CrownIcon } from '../../ui/icons.js';
import { Sentence } from '../../ui/Sentence.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import type { PanelProps } from '../protocol-view.js';
import '../../ui/styles/diagram.css';
import './node-table.css';

/**
 * A node's row in a results table. It starts with the node's name and `badge`. Clicking the name toggles the
 * node's inspector.
 */
export function NodeRow(
  props: PanelProps & {
    readonly member: Member;
    readonly isLeaderless?: boolean;
    readonly badge?: ComponentChildren;
    readonly children?: ComponentChildren;
  },
) {
  const { run, member } = props;
  return (
    <tr class={isNodeShownAsRunning(member.look) ? '' : 'crashed-row'}>
      <th scope="row">
        <button
          type="button"
          class="row-name"
          aria-pressed={run.inspectedNode === member.id}
          onClick={() => run.toggleInspector(member.id)}
        >
          {member.byzantineStrategies === null ? (
            <span class={`dot ${member.look}`} style={{ '--epoch': getEpochColourCssVar(member.tint) }} />
          ) : (
            <ByzantineIcon />
          )}
          <span class="clip">{member.name}</span>
          {!props.isLeaderless && member.id === findCurrentLeader(run.state) && (
            <CrownIcon epoch={member.tint} />
          )}
          {props.badge}
        </button>
      </th>
      {props.children}
    </tr>
  );
}

/** Returns a key that identifies a column of a table of log indexes or sequence numbers. */
export function getColumnKey(column: LogColumn): string {
  return column.kind === 'fold' ? `fold ${column.first}` : String(column.index);
}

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

export function isDivergentCell(divergence: DivergenceByColumn, column: LogColumn, { id }: Member): boolean {
  return column.kind === 'index' && divergence.get(column.index)?.has(id) === true;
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
