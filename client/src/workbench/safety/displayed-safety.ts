import type { InvariantVerdict } from '@quorate/checkers/traces';
import type { EquivocationEvidence as EvidencePiece, SafetyReport } from '../../api/types.js';
import { getAccusedNodes } from '../../cluster/state/faults/evidence.js';
import { type DisplayClock, eventToLocalTime } from '../../cluster/state/view-state/clock.js';
import { listAgreementViolations } from '../../room/observation/index.js';
import type { Stores } from '../stores/index.js';
import { getRoomInfo } from '../stores/room.js';
import { listLostDisks } from './lost-disks.js';
import { safetyText } from './text.js';

/** Returns the status of the invariants as of the displayed time. */
export function getDisplayedSafetyReport({ viewStore }: Stores<'viewStore'>): SafetyReport | null {
  const safety = viewStore.safety.value;
  const past = viewStore.past.shown.value;
  if (safety === null || past === null) return safety;
  return {
    ...getSafetyReportAtTime(safety, past.view.clock, past.localMs),
    lostDisks: listLostDisks({ viewStore }),
  };
}

/**
 * An invariant violation in which nodes have decided different values. Nothing later in the run can undo it.
 */
type AgreementViolation = { readonly invariant: InvariantVerdict; readonly safety: SafetyReport };

/** Returns the agreement violation that had occurred by the displayed time, or null. */
export function findAgreementViolation(stores: Stores<'cluster' | 'viewStore'>): AgreementViolation | null {
  const safety = getDisplayedSafetyReport(stores);
  const violated = listAgreementViolations(safety);
  // Conflicting prepared certificates identify the requests. The other invariants only compare digests of
  // state.
  const invariant = violated.find(({ kind }) => kind === 'prepared') ?? violated[0];
  return safety === null || invariant === undefined ? null : { invariant, safety };
}

/** Returns whether the host's tab has announced that agreement is violated in the displayed run. */
export function isViolationAnnounced({ cluster, room }: Stores<'cluster' | 'room'>): boolean {
  return getRoomInfo(room)?.violatedRuns.some((run) => run === cluster.status.value.run) ?? false;
}

/**
 * Returns the nodes that the evidence accuses of equivocation in the displayed run, as of the displayed time.
 */
export function getAccusedNodesAtDisplayedTime({
  cluster,
  viewStore,
}: Stores<'cluster' | 'viewStore'>): ReturnType<typeof getAccusedNodes> {
  const { run } = cluster.status.value;
  const past = viewStore.past.shown.value;
  const isThen = (each: EvidencePiece): boolean =>
    past === null || eventToLocalTime(past.view.clock, finderOf(each), each.atMs) <= past.localMs;
  return getAccusedNodes(cluster.evidence.value.filter((each) => each.run === run && isThen(each)));
}

/**
 * Returns the time at which the most recently accused node was first shown to be Byzantine, on the clock of
 * `Cluster.nowMs`. Returns null if there is no evidence against any node.
 */
export function findLatestAccusationMs(stores: Stores<'cluster' | 'viewStore'>): number | null {
  const { cluster, viewStore } = stores;
  const { clock } = viewStore.panels.value;
  const evidence = cluster.evidence.value.filter(({ run }) => run === cluster.status.value.run);
  const accusedAtMs = getAccusedNodesAtDisplayedTime(stores).nodes.map((node) =>
    Math.min(
      ...evidence.flatMap((each) =>
        each.sender === node ? eventToLocalTime(clock, finderOf(each), each.atMs) : [],
      ),
    ),
  );
  return accusedAtMs.length === 0 ? null : Math.max(...accusedAtMs);
}

/**
 * Returns the node that detected the two conflicting messages. The evidence's timestamp is on that node's
 * clock.
 */
function finderOf(evidence: EvidencePiece): string {
  return evidence.kind === 'signed' ? evidence.foundBy : evidence.claims[1].reportedBy;
}

/**
 * Returns a sentence about the nodes that are accused of equivocation. It omits their names while their
 * identity is secret.
 */
export function describeAccusedNodes(stores: Stores<'cluster' | 'viewStore' | 'roster'>): {
  readonly description: string;
  readonly isRevealed: boolean;
} {
  const { cluster, roster } = stores;
  const { kind, nodes } = getAccusedNodesAtDisplayedTime(stores);
  const isAnnounced = (id: string): boolean =>
    cluster.byzantineNodes.value.some(({ node, revealed }) => revealed && node === id);
  const lostDisks = listLostDisks(stores);
  // A lost disk is no secret, and it explains the evidence.
  if (nodes.length > 0 && nodes.every((id) => lostDisks.includes(id) && !isAnnounced(id)))
    return {
      description: safetyText.value.disk.contradicts(nodes.map((id) => roster.nameOf(id))),
      isRevealed: true,
    };
  const isRevealed = nodes.every(isAnnounced);
  const names = isRevealed ? nodes.map((id) => roster.nameOf(id)) : null;
  return { description: safetyText.value.accused[kind](names, nodes.length), isRevealed };
}

/** Tolerance for comparing event times, which are rounded to a fraction of a millisecond. */
const toleranceMs = 1;

/**
 * Returns the status of the invariants as of a time on this tab's clock. An invariant counts as violated from
 * the second of two conflicting trace events onwards.
 */
export function getSafetyReportAtTime(
  safety: SafetyReport,
  clock: DisplayClock,
  localMs: number,
): SafetyReport {
  return {
    ...safety,
    invariants: safety.invariants.map((invariant) => invariantAtTime(invariant, clock, localMs)),
  };
}

function invariantAtTime(
  invariant: InvariantVerdict,
  clock: DisplayClock,
  localMs: number,
): InvariantVerdict {
  if (invariant.verdict !== 'violated') return invariant;
  const violations = invariant.violations.filter(({ sides }) => {
    const then = sides.filter(
      ({ event }) => eventToLocalTime(clock, event.node, event.wallMs) <= localMs + toleranceMs,
    );
    return then.length >= Math.min(2, sides.length);
  });
  if (violations.length === invariant.violations.length) return invariant;
  return {
    ...invariant,
    violations,
    count: violations.length,
    verdict: violations.length > 0 ? 'violated' : 'holds',
  };
}
