import process from 'node:process';
import type { BrowserContext } from '@playwright/test';
import { Command } from 'commander';
import { type RunningServer, startServer } from '../support/server.js';
import { createProfile, describeMachine } from './browser.js';
import { benchmarkSoak } from './class/soak.js';
import { measureCpuCost } from './cost/cost.js';
import { formatCostReport } from './cost/report.js';
import { benchmarkDetector } from './detector/detector.js';
import { benchmarkHome } from './home.js';
import { addBenchCommands, type BenchOptions } from './options.js';
import { compareWithOtherSystems } from './peers/peers.js';
import { formatComparisonJson, formatComparisonReport } from './peers/report.js';
import { benchmarkPlayground } from './playground/playground.js';
import { benchmarkProtocols } from './protocols/protocols.js';
import { formatProtocolsJson, formatProtocolsReport } from './protocols/report.js';
import { benchmarkRaft } from './raft/raft.js';
import { formatRaftJson, formatRaftReport } from './raft/report.js';
import { benchmarkRelay } from './relay.js';
import { formatRenderingReport, measureRendering } from './rendering.js';
import type { BenchReport } from './report-parts.js';
import { benchmarkSeek } from './seek.js';
import { benchmarkServerCluster } from './server-cluster/report.js';
import { benchmarkTargets } from './targets/targets.js';
import { formatTelemetryReport } from './telemetry/report.js';
import { measureTelemetryOverhead } from './telemetry/telemetry.js';

function runBenchmark(options: BenchOptions): Promise<BenchReport> {
  switch (options.what) {
    case 'targets':
      return benchmarkTargets(options);
    case 'raft':
      return inBrowser(async (context, server) =>
        report(await benchmarkRaft(context, server, options), formatRaftReport, (figures) =>
          formatRaftJson(figures, options),
        ),
      );
    case 'protocols':
      return inBrowser(async (context, server) => {
        const machine = await describeMachine(context);
        const clusters = await benchmarkProtocols(context, server, options);
        return report(
          { machine, size: options.size.name, clusters },
          formatProtocolsReport,
          formatProtocolsJson,
        );
      });
    case 'peers':
      return compareWithOtherSystems(options).then((figures) =>
        report(figures, formatComparisonReport, formatComparisonJson),
      );
    case 'telemetry':
      return inBrowser(async (context, { url }) => {
        const machine = await describeMachine(context);
        return report(
          { machine, ...(await measureTelemetryOverhead(context, url, options)) },
          formatTelemetryReport,
        );
      });
    case 'cost':
      return inBrowser(async (context, { url }) => {
        const machine = await describeMachine(context);
        return report({ machine, states: await measureCpuCost(url, options) }, formatCostReport);
      });
    case 'rendering':
      return inBrowser(async (context) => {
        const machine = await describeMachine(context);
        return report({ machine, ...(await measureRendering(context, options)) }, formatRenderingReport);
      });
    case 'detector-live':
      return inBrowser((context, { url }) => benchmarkDetector(context, url, options.size.name));
    case 'home':
      return inBrowser((context, { url }) => benchmarkHome(context, url));
    case 'seek':
      return inBrowser(benchmarkSeek);
    case 'playground':
      return inBrowser((context) => benchmarkPlayground(context, options));
    case 'soak':
      return benchmarkSoak(options.minutes);
    case 'relay':
      return benchmarkRelay();
    case 'server-cluster':
      return benchmarkServerCluster({ rooms: options.rooms, tabs: options.tabs, minutes: options.minutes });
  }
}

/** Runs a benchmark with a new browser profile and a signaling server. */
async function inBrowser(
  benchmark: (context: BrowserContext, server: RunningServer) => Promise<BenchReport>,
): Promise<BenchReport> {
  const profile = await createProfile();
  const server = await startServer();
  try {
    return await benchmark(await profile.context(), server);
  } finally {
    await profile.close();
    await server.stop();
  }
}

function report<Figures>(
  figures: Figures,
  formatText: (figures: Figures) => string,
  formatJson = (all: Figures): string => JSON.stringify(all, null, 2),
): BenchReport {
  return { text: formatText(figures), json: formatJson(figures) };
}

const program = new Command('npm run bench --')
  .description('Runs a benchmark. docs/benchmarks.md has definitions and results.')
  .addHelpText(
    'after',
    '\nThe commands assignments, detector, gossip, hall, figure-16 and simulator need no browser, and have their own --help.',
  );

try {
  await addBenchCommands(program, async (options) => {
    const { text, json } = await runBenchmark(options);
    process.stdout.write(`${options.json ? json : text}\n`);
  }).parseAsync();
} catch (error) {
  console.error(error);
  // Reconnecting clients would keep the process alive. Its child processes are killed on exit.
  process.exit(1);
}
