import { readRuleChanges } from '@quorate/protocols/core';
import { byzantineStrategies } from '@quorate/runtime/faults';
import {
  type CaptureObstacle,
  captureSituation,
  findEntryValue,
  type Situation,
} from '@quorate/runtime/situation';
import { writeSituation } from '@quorate/runtime/situation-text';
import { isLinkCut } from '../../api/majorities.js';
import type { ViewState } from '../../cluster/state/view-state/state.js';
import { hasHiddenWord, redact } from '../../ui/redaction/redact.js';
import { listAnnouncements } from '../announcements.js';
import { getQuorumConfig } from '../run-protocol.js';
import type { Stores } from '../stores/index.js';

/** Returns the displayed moment of the displayed run as a situation, or what prevents that. */
export function captureDisplayedRun(stores: Stores): Situation | CaptureObstacle {
  const { cluster, roster, viewStore } = stores;
  const { protocol, options } = cluster.status.value;
  const start = cluster.situation.value;
  const view = viewStore.panels.value;
  const announcements = listAnnouncements(stores).filter(({ ended }) => !ended);
  const voters = getQuorumConfig(stores).voters.map((id) => {
    const known = view.narration.nodeTable.get(id);
    const strategy = announcements.find(({ node }) => node === id)?.strategy;
    return {
      id,
      name: start?.situation.nodes[start.players.indexOf(id)]?.name ?? roster.tab(id)?.name ?? id,
      isCrashed: known !== undefined && known.kind !== 'up' && known.kind !== 'unknown',
      byzantine: byzantineStrategies.find((each) => each === strategy) ?? null,
      observation: known?.kind === 'unknown' ? null : (known?.observation ?? null),
    };
  });
  return captureSituation({
    protocol: protocol ?? '',
    // The question was about the typed start.
    question: null,
    ...readRuleChanges(options),
    voters,
    findValue: (index, epoch) =>
      (start && findEntryValue(start.situation, index, epoch)) ?? findTracedValue(view, index, epoch),
    isCut: (from, to) => isLinkCut(viewStore.faults.value, from, to),
  });
}

function findTracedValue({ narration }: ViewState, index: number, epoch: number): string | null {
  const { uncommitted, committed, duplicates } = narration;
  const entries = [uncommitted.get(`${index}/${epoch}`), committed.get(index), duplicates.get(index)];
  return entries.find((entry) => entry?.epoch === epoch)?.text ?? null;
}

/** Returns a situation's text for display in a field, without the words that the host has hidden. */
export function writeRedacted(situation: Situation): string {
  return writeSituation(situation)
    .split('\n')
    .map((line) => (hasHiddenWord(line) ? redact(line) : line))
    .join('\n');
}
