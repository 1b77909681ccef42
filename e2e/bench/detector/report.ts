import { summariseSamples } from '../statistics.js';
import type { DetectionResult, FailureDetectionTimes } from './failures.js';
import { countFalseSuspicions } from './fixed-timeout.js';
import type { FailureFreePeriod } from './quiet.js';

/**
 * The measurements under one network condition: detection times for each kind of failure, and a period
 * without failures.
 */
export type NetworkConditionResult = {
  readonly name: string;
  readonly heartbeatMs: number;
  readonly closed: DetectionResult | null;
  readonly killed: DetectionResult;
  readonly frozen: DetectionResult | null;
  readonly quiet: FailureFreePeriod;
};

const columns = [
  'condition',
  'detector',
  'closed, ms',
  'killed, ms',
  'killed, heartbeats',
  'frozen, ms',
  'trusted after a thaw, ms',
  'suspicions by the thawed node',
  'false suspicions',
  'observed, min',
  'per hour',
] as const;

/** Formats a Markdown table with two rows per condition. Times are shown as median / worst. */
export function formatDetectorTable(conditions: readonly NetworkConditionResult[]): string {
  const lines = conditions.flatMap((condition) => [phiRow(condition), fixedRow(condition)]);
  return [columns, columns.map(() => '---'), ...lines].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/** Returns the fixed timeout that would detect a killed tab as fast as the real detector does on average. */
export function computeEquivalentTimeoutMs({ killed }: NetworkConditionResult): number {
  const silences = killed.detections.map(({ suspectedMs, lastMessageMs }) => suspectedMs - lastMessageMs);
  return silences.reduce((sum, silence) => sum + silence, 0) / silences.length;
}

function phiRow(condition: NetworkConditionResult): readonly string[] {
  const { name, closed, killed, frozen, quiet } = condition;
  const suspected = ({ suspectedMs }: FailureDetectionTimes): number => suspectedMs;
  const wrong = quiet.seen.flat().filter(({ what }) => what === 'suspected').length;
  return [
    name,
    'phi and gossip',
    times(closed, suspected),
    times(killed, suspected),
    heartbeats(condition, suspected),
    times(frozen, suspected),
    times(frozen, ({ trustedMs }) => trustedMs ?? Number.NaN),
    frozen === null ? '-' : String(frozen.accusations),
    ...rates(wrong, quiet),
  ];
}

/**
 * Builds the table row that shows how a fixed-timeout detector would have performed on the recorded messages.
 * The columns about resuming a frozen tab stay empty, because they cannot be derived from that recording.
 */
function fixedRow(condition: NetworkConditionResult): readonly string[] {
  const { name, closed, killed, frozen, quiet } = condition;
  const timeoutMs = computeEquivalentTimeoutMs(condition);
  const suspected = ({ lastMessageMs, linkEndedMs }: FailureDetectionTimes): number =>
    Math.min(lastMessageMs + timeoutMs, linkEndedMs ?? Number.POSITIVE_INFINITY);
  const wrong = quiet.seen.reduce((sum, seen) => sum + countFalseSuspicions(seen, timeoutMs), 0);
  return [
    name,
    `fixed, ${Math.round(timeoutMs)} ms`,
    times(closed, suspected),
    times(killed, suspected),
    heartbeats(condition, suspected),
    times(frozen, suspected),
    '-',
    '-',
    ...rates(wrong, quiet),
  ];
}

function times(figures: DetectionResult | null, of: (noticed: FailureDetectionTimes) => number): string {
  if (figures === null) return '-';
  const { p50, max } = summariseSamples(figures.detections.map(of));
  return `${p50.toFixed(0)} / ${max.toFixed(0)}`;
}

function heartbeats(
  { killed, heartbeatMs }: NetworkConditionResult,
  of: (noticed: FailureDetectionTimes) => number,
): string {
  return (summariseSamples(killed.detections.map(of)).p50 / heartbeatMs).toFixed(1);
}

function rates(wrong: number, { forMs }: FailureFreePeriod): readonly string[] {
  return [String(wrong), (forMs / 60_000).toFixed(1), (wrong / (forMs / 3_600_000)).toFixed(0)];
}
