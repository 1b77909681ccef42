import process from 'node:process';
import { parseArgs } from 'node:util';
import { type RunningServer, startServer } from '../../support/server.js';
import { createProfile, describeMachine, type MachineInfo } from '../browser.js';
import { measureFailureDetection } from './failures.js';
import { observeFailureFreePeriod } from './quiet.js';
import { formatDetectorTable, type NetworkConditionResult } from './report.js';
import { BenchRoom } from './room.js';

const usage = `npm run bench -- detector-live [--quick] [--json]

Measures the failure detector under reliable broadcast in five Chromium tabs, two of them hidden: how long nodes take to
detect a closed, killed or frozen tab, and how often they suspect a running one. The baseline is a fixed timeout, evaluated
on the same message arrivals and tuned to the same mean detection time for a killed tab.
  --quick  fewer failures and a shorter observation
  --json   print all measurements as JSON`;

type Size = { readonly endings: number; readonly stableMs: number; readonly lossyMs: number };
const sizes: { readonly full: Size; readonly quick: Size } = {
  full: { endings: 5, stableMs: 90_000, lossyMs: 240_000 },
  quick: { endings: 1, stableMs: 10_000, lossyMs: 10_000 },
};
const counts = { visible: 3, hidden: 2 } as const;
/** The detector's default heartbeat interval. */
const heartbeatMs = 500;
const lossRate = 0.2;

/** Writes progress to stderr, so that stdout contains only the report. */
function log(text: string): void {
  process.stderr.write(`${text}\n`);
}

async function measure(
  server: RunningServer,
  size: Size,
): Promise<readonly [MachineInfo, readonly NetworkConditionResult[]]> {
  const profile = await createProfile();
  try {
    const context = await profile.context();
    const machine = await describeMachine(context);
    const room = await BenchRoom.open(context, server.url, counts);
    await room.start();
    const lossless = await measureLossless(room, size);
    await room.setLossRate(lossRate);
    const lossy = await measureLossy(room, size);
    await room.end();
    return [machine, [lossless, lossy]];
  } finally {
    await profile.close();
  }
}

async function measureLossless(
  room: BenchRoom,
  { endings, stableMs }: Size,
): Promise<NetworkConditionResult> {
  log('no failures');
  const quiet = await observeFailureFreePeriod(room, stableMs);
  log('closing tabs');
  const closed = await measureFailureDetection(room, 'closed', endings, Math.random);
  log('killing tabs');
  const killed = await measureFailureDetection(room, 'killed', endings, Math.random);
  log('freezing tabs');
  const frozen = await measureFailureDetection(room, 'frozen', endings, Math.random);
  return { name: '5 tabs, 2 of them hidden', heartbeatMs, closed, killed, frozen, quiet };
}

async function measureLossy(room: BenchRoom, { endings, lossyMs }: Size): Promise<NetworkConditionResult> {
  log('20 % loss: no failures');
  const quiet = await observeFailureFreePeriod(room, lossyMs);
  log('killing tabs');
  const killed = await measureFailureDetection(room, 'killed', endings, Math.random);
  const name = '5 tabs, 2 of them hidden, 20 % loss';
  return { name, heartbeatMs, closed: null, killed, frozen: null, quiet };
}

async function main(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      quick: { type: 'boolean', default: false },
      json: { type: 'boolean', default: false },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  if (values.help) return void process.stdout.write(`${usage}\n`);
  const server = await startServer();
  try {
    const [machine, conditions] = await measure(server, values.quick ? sizes.quick : sizes.full);
    const { browser, cores, cpu, loadBefore, date } = machine;
    const head = `${date}, ${browser}, ${cores} cores (${cpu}), load before ${loadBefore.toFixed(2)}; times are median / worst`;
    const text = values.json
      ? JSON.stringify({ machine, conditions })
      : `${head}\n\n${formatDetectorTable(conditions)}`;
    process.stdout.write(`${text}\n`);
  } finally {
    await server.stop();
  }
}

main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
