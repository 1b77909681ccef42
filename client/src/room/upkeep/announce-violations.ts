import { Throttle } from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import type { SafetyReport } from '../../api/types.js';
import { listActiveRuns, type RunEntry } from '../document/document.js';
import { listAgreementViolations } from '../monitor/agreement.js';
import type { Room } from '../room.js';

const checkEveryMs = 500;
/**
 * Time allowed for the host's tab to download the traces after a reload, in ms. Until then, its invariant
 * checks may miss a violation.
 */
const catchUpMs = 15_000;

/**
 * Makes the host's tab record in the room document whether agreement is violated in each run. That tab
 * receives every voter's trace anyway, whereas a student's tab has only its own. In a group, the acting member
 * does so.
 */
export function announceViolations(room: Room, getVerdict: (run: RunEntry) => SafetyReport | null): void {
  const { scheduler } = room.page;
  /** Since when this tab has been the one that announces, or null if it is not. */
  let sinceMs: number | null = null;
  const announce = (): void => {
    if (sinceMs === null) return;
    const isCaughtUp = scheduler.now() - sinceMs >= catchUpMs;
    for (const run of listActiveRuns(room.document)) {
      // Students can cause a violation in such a run, so check it whatever the host's page displays.
      if (run.protocol === 'custom' || findManifest(run.protocol)?.faultModel.maxByzantineNodes !== undefined)
        room.trace.followForScript();
      const isAgreementViolated = listAgreementViolations(getVerdict(run)).length > 0;
      if (isAgreementViolated === run.isAgreementViolated || !(isAgreementViolated || isCaughtUp)) continue;
      room.change({ kind: 'setVerdict', run: run.id, isAgreementViolated }, (error) => {
        if (error !== null) console.warn(`Could not announce the verdict on ${run.id}: ${error.message}`);
      });
    }
  };
  const announcing = new Throttle(announce, () => checkEveryMs, scheduler);
  const request = (): void => {
    const isAnnouncer =
      room.document?.group === undefined ? room.isHost : room.groupSync.actingMember === room.self;
    if (isAnnouncer && sinceMs === null) scheduler.after(catchUpMs + 1, request);
    sinceMs = isAnnouncer ? (sinceMs ?? scheduler.now()) : null;
    if (isAnnouncer) announcing.request();
  };
  room.trace.buffer.on(request);
  room.trace.summaries.on(request);
  // Revealing or removing a node excludes its reports, which can change the verdict.
  room.onChange(request);
  request();
}
