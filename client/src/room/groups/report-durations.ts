import { maxCounter } from '@quorate/shared/core';
import type { GroupReport } from '../../api/types.js';

/** Returns the report as it would be after `elapsedMs` without any change. */
export function ageReport(report: GroupReport, elapsedMs: number): GroupReport {
  const { noQuorum, noLeader, pendingRequest, noRun, call } = report.durationsMs;
  const age = (ms: number | null) => (ms === null ? null : Math.min(maxCounter, ms + Math.round(elapsedMs)));
  const durationsMs = {
    noQuorum: age(noQuorum),
    noLeader: age(noLeader),
    pendingRequest: age(pendingRequest),
    noRun: age(noRun),
    call: age(call),
  };
  return { ...report, durationsMs };
}

/**
 * Returns `next` with the durations of the outages that continue from `previous`. A member that has just
 * reopened its tab measures them from zero.
 */
export function continueOutages(previous: GroupReport, next: GroupReport): GroupReport {
  if (previous.run?.id !== next.run?.id) return next;
  const longest = (condition: 'noQuorum' | 'noLeader'): number | null => {
    const ms = next.durationsMs[condition];
    return ms === null ? null : Math.max(ms, previous.durationsMs[condition] ?? 0);
  };
  return {
    ...next,
    durationsMs: { ...next.durationsMs, noQuorum: longest('noQuorum'), noLeader: longest('noLeader') },
  };
}
