// Entry point of the server cluster load test: `npm run bench -- server-cluster`.
import { availableParallelism, loadavg } from 'node:os';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { type LoadTestOptions, type LoadTestResult, type RoomJoinMetrics, runLoadTest } from './load.js';

const usage = `npm run bench -- server-cluster [--rooms 200] [--tabs 25] [--minutes 10] [--json]

Load-tests a server cluster: fills rooms with real socket.io clients on two servers behind haproxy, with Redis, then kills
and restarts one server. Fails if a member is lost or a room is split. Requires the Debian packages redis-server and
haproxy; their services do not need to be running.`;

function report({ load, bare, filling, killed, end, ...run }: LoadTestResult): string {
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

function parseInteger(name: string, text: string, min: number, max: number): number {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw new Error(`--${name} ${text}: expected ${min} to ${max}`);
}

try {
  const { values } = parseArgs({
    options: {
      rooms: { type: 'string', default: '200' },
      tabs: { type: 'string', default: '25' },
      minutes: { type: 'string', default: '10' },
      json: { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
    },
  });
  if (values.help) process.stdout.write(`${usage}\n`);
  else {
    const load: LoadTestOptions = {
      rooms: parseInteger('rooms', values.rooms, 1, 1000),
      tabs: parseInteger('tabs', values.tabs, 2, 100),
      minutes: parseInteger('minutes', values.minutes, 1, 600),
    };
    const outcome = await runLoadTest(load);
    process.stdout.write(`${values.json ? JSON.stringify(outcome) : report(outcome)}\n`);
    const { membersLost, roomsSplit, packetsOutOfOrder, newcomersRefused } = outcome;
    if (membersLost + roomsSplit + packetsOutOfOrder + newcomersRefused > 0) process.exitCode = 1;
  }
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  // Reconnecting clients would keep the process alive. Its child processes are killed on exit.
  process.exit(1);
}
