import type { ClockFault, LinkFault } from '@quorate/runtime/faults';
import type { ActiveFault } from '../../../api/types.js';

/**
 * A set of identical link faults from every node in `from` to every node in `to`, and in reverse if
 * `isBidirectional`.
 */
export type LinkFaultListItem = {
  readonly ids: readonly string[];
  readonly fault: LinkFault;
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly isBidirectional: boolean;
  readonly affectedCount: number;
};
export type ClockFaultListItem = { readonly ids: readonly string[]; readonly fault: ClockFault };

/**
 * Groups the active faults into lines for display, so that a partition is one line although it cuts many
 * links.
 */
export function groupFaultsForDisplay(
  faults: readonly ActiveFault[],
): readonly (LinkFaultListItem | ClockFaultListItem)[] {
  const clocks = faults.flatMap(({ id, fault }) => (fault.kind === 'clock' ? { ids: [id], fault } : []));
  let lines: readonly LinkFaultListItem[] = faults.flatMap(({ id, fault, affectedCount }) =>
    fault.kind === 'clock'
      ? []
      : { ids: [id], fault, from: [fault.from], to: [fault.to], isBidirectional: false, affectedCount },
  );
  lines = mergeLines(lines, (a, b) =>
    !a.isBidirectional && !b.isBidirectional && isEqual(a.from, b.to) && isEqual(a.to, b.from)
      ? { ...a, isBidirectional: true }
      : null,
  );
  lines = mergeLines(lines, (a, b) => (isEqual(a.from, b.from) ? { ...a, to: [...a.to, ...b.to] } : null));
  lines = mergeLines(lines, (a, b) => (isEqual(a.to, b.to) ? { ...a, from: [...a.from, ...b.from] } : null));
  return [...lines, ...clocks];
}

/**
 * Shortens the displayed list of faults by merging each item into the first earlier item that is compatible
 * with it.
 */
function mergeLines(
  lines: readonly LinkFaultListItem[],
  join: (a: LinkFaultListItem, b: LinkFaultListItem) => LinkFaultListItem | null,
): readonly LinkFaultListItem[] {
  const all: LinkFaultListItem[] = [];
  for (const line of lines) {
    const at = all.findIndex((other) => isAlike(other, line) && join(other, line) !== null);
    const other = all[at];
    const one = other === undefined ? null : join(other, line);
    if (other === undefined || one === null) all.push(line);
    else
      all[at] = {
        ...one,
        ids: [...other.ids, ...line.ids],
        affectedCount: other.affectedCount + line.affectedCount,
      };
  }
  return all;
}

function isAlike(a: LinkFaultListItem, b: LinkFaultListItem): boolean {
  const strength = ({ fault }: LinkFaultListItem): string => JSON.stringify({ ...fault, from: '', to: '' });
  return a.isBidirectional === b.isBidirectional && strength(a) === strength(b);
}

function isEqual(a: readonly string[], b: readonly string[]): boolean {
  return a.join() === b.join();
}
