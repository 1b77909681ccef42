import type { MachineInfo } from '../browser.js';
import { alignColumns, formatMachine, formatMs, formatPercent } from '../report-parts.js';
import type { TelemetryBenchmarkResult } from './telemetry.js';

/**
 * Formats the results of the telemetry benchmark as plain text, with one line per configuration (such as with
 * or without spectators). Ratios are relative to the first line.
 */
export function formatTelemetryReport({
  machine,
  tabs,
  spectators,
  size,
  states,
}: TelemetryBenchmarkResult & { readonly machine: MachineInfo }): string {
  const [first] = states;
  const header = [
    'commit at the leader',
    'p50',
    'ratio',
    'p95',
    'ratio',
    'n',
    'cores busy',
    'leader’s page',
    'its links',
    'telemetry per voter',
    'other traffic per voter',
  ];
  const rows = states.map(({ name, commits, busy, leaderBusy, bulk, other, links }) => [
    name,
    formatMs(commits.p50),
    formatRatio(commits.p50, first?.commits.p50),
    formatMs(commits.p95),
    formatRatio(commits.p95, first?.commits.p95),
    `${commits.count}${commits.elections > 0 ? `, ${commits.elections} elections` : ''}`,
    formatPercent(busy),
    formatPercent(leaderBusy),
    `${links}`,
    traffic(bulk),
    traffic(other),
  ]);
  return [
    `Raft on ${tabs} tabs, ${spectators} watching, ${size} run, ${machine.date}`,
    formatMachine(machine),
    '',
    ...alignColumns([header, ...rows]),
  ].join('\n');
}

function formatRatio(value: number, reference: number | undefined): string {
  return reference === undefined ? '' : `${(value / reference).toFixed(2)} x`;
}

function traffic({ bytes, messages }: { readonly bytes: number; readonly messages: number }): string {
  return `${(bytes / 1_024).toFixed(1)} KiB/s, ${messages.toFixed(0)} messages/s`;
}
