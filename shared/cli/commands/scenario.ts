import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Command } from 'commander';
import { quorateVersion } from '../../src/core/index.js';
import {
  describeTranscriptDifference,
  formatScenarioFile,
  parseScenarioFile,
  runScenario,
  ScenarioError,
  type ScenarioFileStep,
  updateExpectedOutput,
} from '../../src/scenario/index.js';

const maxQueryLength = 8_000;

type Options = { readonly rewrite: boolean };

function findScenarios(): readonly string[] {
  // The path is relative to shared/dist/cli/commands, where the compiled file runs.
  const sources = path.join(import.meta.dirname, '../../../src');
  const files = readdirSync(sources, { recursive: true, encoding: 'utf8' }).sort();
  return files.filter((file) => file.endsWith('.scenario')).map((file) => path.join(sources, file));
}

/**
 * Runs one scenario file. Returns true if the output matches the expected transcript, or if `rewrite` is set
 * and the transcript was updated.
 */
function playFile(file: string, { rewrite }: Options): boolean {
  const source = readFileSync(file, 'utf8');
  const script = parseScenarioFile(source);
  const played = runScenario(script.map(({ step }) => step));
  // Do not save the transcript of a failed scenario.
  if (rewrite && played.failure === null) {
    writeFileSync(file, updateExpectedOutput(source, played));
    console.log(`${file}: written`);
    return true;
  }
  const difference = describeTranscriptDifference(script, played);
  console.log(difference === null ? `${file}: ok` : `${file}:\n${difference}`);
  if (difference !== null) console.log(`to view it: npm start, then open ${formatReplayUrl(script)}`);
  return difference === null;
}

/**
 * Returns the URL of a page that replays the script. If that would be too long for a server, returns
 * instructions for opening the file instead.
 */
function formatReplayUrl(script: readonly ScenarioFileStep[]): string {
  const scenario = formatScenarioFile(script.map(({ step }) => step));
  const query = new URLSearchParams({ scenario, version: quorateVersion }).toString();
  const page = 'http://localhost:3000/playground/';
  return query.length <= maxQueryLength ? `${page}?${query}` : `${page}?recording and drop the file there`;
}

export const scenarioCommand = new Command('scenario')
  .summary('run scripted scenarios and compare their transcripts')
  .description(
    'Runs scenarios (docs/scenarios.md) in the simulator and compares the results with the transcripts in the files. ' +
      'Exits with 1 if a transcript differs, an expectation fails or an invariant is violated.',
  )
  .argument('[files...]', 'scenario files (default: all)')
  .option('--rewrite', 'update the transcripts in the files', false)
  .action((files: readonly string[], options: Options) => {
    for (const file of files.length > 0 ? files : findScenarios()) {
      try {
        if (!playFile(file, options)) process.exitCode = 1;
      } catch (error) {
        if (!(error instanceof ScenarioError)) throw error;
        console.log(`${file}: ${error.message}`);
        process.exitCode = 1;
      }
    }
  });
