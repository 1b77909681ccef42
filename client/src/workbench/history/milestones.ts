import { untracked } from '@preact/signals';
import { eventToLocalTime, localToClusterTime } from '../../cluster/state/view-state/clock.js';
import { listAgreementViolations } from '../../room/observation/index.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { findChange } from '../run-changes.js';
import { getRunProtocol } from '../run-protocol.js';
import { summarizeViolation } from '../safety/describe-violation.js';
import { safetyText } from '../safety/text.js';
import type { Stores } from '../stores/index.js';
import { getTabs } from '../stores/room.js';
import { historyText } from './text.js';

export type Source = Stores<'cluster' | 'viewStore' | 'roster' | 'room'>;

/** A line of "So far" that is not a timeline event. `atMs` is in cluster time. */
export type Milestone = {
  readonly kind: 'joined' | 'byzantine' | 'violated';
  readonly atMs: number;
  readonly text: string;
};

/** Returns the people's joins, the starts of Byzantine behaviours and the violation, oldest first. */
export function listMilestones(stores: Source): readonly Milestone[] {
  return [...listJoins(stores), ...listByzantineStarts(stores), ...listViolation(stores)].sort(
    (a, b) => a.atMs - b.atMs,
  );
}

export function isSpare({ roster, room }: Source, node: string): boolean {
  return (roster.tab(node) ?? getTabs(room).find(({ id }) => id === node))?.holder !== undefined;
}

function listJoins(stores: Source): readonly Milestone[] {
  const { viewStore, roster } = stores;
  return [...viewStore.timelineView.peek().narration.joins]
    .filter(([node]) => !isSpare(stores, node))
    .map(([node, { atMs }]) => ({
      kind: 'joined',
      atMs,
      text: historyText.value.joined(markUpNodeName(roster.nameOf(node))),
    }));
}

/** Lists the public behaviours whose start this page has witnessed. A secret role is revealed long after its start. */
function listByzantineStarts({ cluster, viewStore, roster }: Source): readonly Milestone[] {
  const { changes } = viewStore.past;
  const { clock } = viewStore.timelineView.peek();
  return changes.flatMap((change, i) =>
    change.byzantineNodes.flatMap(({ node, strategy, revealed, ended }) => {
      const isNew = changes[i - 1]?.byzantineNodes.every(
        (each) => each.node !== node || each.strategy !== strategy || each.ended,
      );
      if (!isNew || !revealed || ended || strategy === 'manual') return [];
      if (findChange(cluster, changes, (_, after) => after === change) === undefined) return [];
      const text = historyText.value.byzantine[strategy](markUpNodeName(roster.nameOf(node)));
      return { kind: 'byzantine', atMs: localToClusterTime(clock, change.localMs), text };
    }),
  );
}

/** Returns the violation of agreement or else of another invariant, at the time of its second conflicting event. */
function listViolation({ cluster, viewStore }: Source): readonly Milestone[] {
  const safety = viewStore.safety.peek();
  const { clock } = viewStore.timelineView.peek();
  const [disagreement] = listAgreementViolations(safety);
  const violated = disagreement ?? safety?.invariants.find(({ verdict }) => verdict === 'violated');
  const [first, second = first] = (violated?.violations[0]?.sides ?? [])
    .map(({ event }) => eventToLocalTime(clock, event.node, event.wallMs))
    .sort((a, b) => a - b);
  if (violated === undefined || second === undefined) return [];
  const text =
    disagreement === undefined
      ? summarizeViolation(untracked(() => getRunProtocol(cluster)).text.value.invariants, violated)
      : safetyText.value.violation.title(null);
  return [{ kind: 'violated', atMs: localToClusterTime(clock, second), text }];
}
