import { availableParallelism, loadavg } from 'node:os';
import process from 'node:process';
import type { BenchReport } from '../report-parts.js';
import { type LoadTestOptions, type LoadTestResult, type RoomJoinMetrics, runLoadTest } from './load.js';

function formatReport({ load, bare, filling, killed, end, ...run }: LoadTestResult): string {
  const compareWithBaseline = (key: keyof RoomJoinMetrics, unit = 1, digits = 0) =>
    `${(filling[key] / unit).toFixed(digits)}, ${(filling[key] / bare[key]).toFixed(2)} of bare socket.io's ${(bare[key] / unit).toFixed(digits)}`;
  const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;
  const megabytes = (bytes: number) => `${(bytes / 1e6).toFixed(0)} MB`;
  const rows = [
    ['joins per second', compareWithBaseline('perSecond')],
    ['server CPU per member, ms', compareWithBaseline('cpuMsEach', 1, 2)],
    ['server memory per member, KB', compareWithBaseline('bytesEach', 1000)],
    ['tabs on the killed server', killed.moved],
    ['time until all tabs rejoined', seconds(killed.rejoinedMs)],
    ['time until all member lists were consistent', seconds(killed.consistentMs)],
    ['packets and signals sent', `${run.packets} and ${run.signals}`],
    ['cores used by the servers, second half', run.coresUsed.toFixed(2)],
    ['members per server at the end', end.members.join(' and ')],
    [
      'memory of the surviving server, at half time and at the end',
      end.survivorBytes.map(megabytes).join(' and '),
    ],
    ['peak Redis memory', megabytes(end.redisBytesMax)],
    ['newcomers refused', `${run.newcomersRefused} of ${run.newcomers}`],
    ['members lost', run.membersLost],
    ['rooms split', run.roomsSplit],
    ['packets duplicated or reordered', run.packetsOutOfOrder],
  ];
  const machine = `${availableParallelism()} cores, load average ${loadavg()[1]?.toFixed(1)}`;
  const head = `| ${load.rooms} rooms of ${load.tabs} for ${load.minutes} min | ${machine} |\n| --- | --- |`;
  return [head, ...rows.map((row) => `| ${row.join(' | ')} |`)].join('\n');
}

/** Runs the load test. Sets the exit code to 1 if a member was lost or refused, or a room was split. */
export async function benchmarkServerCluster(load: LoadTestOptions): Promise<BenchReport> {
  const outcome = await runLoadTest(load);
  const { membersLost, roomsSplit, packetsOutOfOrder, newcomersRefused } = outcome;
  if (membersLost + roomsSplit + packetsOutOfOrder + newcomersRefused > 0) process.exitCode = 1;
  return { text: formatReport(outcome), json: JSON.stringify(outcome) };
}
