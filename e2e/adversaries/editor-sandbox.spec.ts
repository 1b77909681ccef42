import { expect } from '@playwright/test';
import {
  type Assignment,
  assignmentsText,
  encodeReplayFragment,
  listAssignments,
  Tester,
} from '@quorate/grader/assignments';
import type { ProgramErrorKind } from '@quorate/grader/sdk';
import type { WorkerMessage } from '../../client/src/editor/runner/messages.js';
import { hostilePrograms } from '../../shared/grader/testing/hostile-programs.js';
import { loadEngine, readExample } from '../../shared/grader/testing/programs.js';
import { startFirefox } from '../support/firefox.js';
import { test } from '../support/live.js';
import { getFailurePane, runCode } from '../support/screens/editor.js';
import { fullOrSweep } from '../support/tags.js';

const text = assignmentsText.en.harness;
const errorKinds = Object.keys(text.programErrors) as ProgramErrorKind[];

test('the editor stops every hostile program and still works afterwards @full', async ({ page, server }) => {
  test.slow();
  await page.goto(`${server.url}/editor/`);
  for (const [name, { source, error }] of Object.entries(hostilePrograms)) {
    await runCode(page, source);
    const alert = getFailurePane(page).getByRole('alert');
    const title = await alert.getByRole('heading').textContent();
    const kind = errorKinds.find((each) => text.programErrors[each]('', '').title === title);
    expect.soft(`${kind}: ${await alert.textContent()}`, name).toMatch(error);
  }
  const markup = '<img src=x>';
  await runCode(
    page,
    `throw Object.assign(new Error('${markup}'), { stack: new Error().stack.replace(':1', ':999') });`,
  );
  await expect(getFailurePane(page)).toContainText(markup);
  await runCode(page, readExample('ping.ts'));
  await expect(page.getByText('All tests passed.')).toBeVisible();
});

test('a compilation that hangs is stopped by the Cancel button or by a timeout @full', async ({
  page,
  server,
}) => {
  await page.goto(`${server.url}/editor/`);
  await runCode(page, `${'(a = '.repeat(60)}1${') => 1'.repeat(60)}`);
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByText('Cancelled.')).toBeVisible();
  await page.getByRole('button', { name: 'Run tests' }).click();
  await expect(getFailurePane(page)).toContainText('Compilation timed out', { timeout: 60_000 });
  await expect.poll(() => page.workers().length).toBe(0);
});

/** Replays the reference solution in Node, modified to throw at its last message so that the run is a failure. */
async function createFailure(assignment: Assignment) {
  const last = assignment.tests.findLast(({ runs }) => runs > 1);
  if (last === undefined) throw new Error(`${assignment.id} has no randomised test`);
  const spec = { test: last.id, seed: 7, nodeCount: last.nodeCounts[0], only: null };
  const replay = async (source: string) =>
    (await Tester.create({ engine: await loadEngine(), assignment, source, text })).replay(spec);
  const reference = readExample(`${assignment.id}.ts`);
  const end = (await replay(reference)).events.findLast(
    (event) => event.kind === 'step' && event.sent !== null,
  );
  const source = `${reference.replace('export default', 'const reference =')}
    export default defineProtocol({ ...reference, onMessage(node, from, message) {
      if (node.now() >= ${end?.timeMs}) throw new Error('end');
      reference.onMessage(node, from, message);
    } });`;
  return {
    fragment: encodeReplayFragment({ assignment: assignment.id, source, spec }),
    ...(await replay(source)),
  };
}

/** Runs in the page. Presses "Run replay", and resolves to the worker's events as JSON. */
function replayInPage(): Promise<string> {
  return new Promise((resolve, reject) => {
    window.Worker = class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options);
        this.addEventListener('message', ({ data }: MessageEvent<WorkerMessage>) => {
          if (data.kind === 'result') resolve(JSON.stringify(data.result.failure?.events));
          if (data.kind === 'done' || data.kind === 'crashed') reject(new Error(JSON.stringify(data)));
        });
      }
    };
    document.querySelector<HTMLElement>('.button.main')?.click();
  });
}

for (const assignment of listAssignments('en'))
  test(`a replay of ${assignment.id} has identical events in Node, Chromium and Firefox ${fullOrSweep(assignment.id === 'raft')}`, async ({
    page,
    server,
  }) => {
    const firefox = await startFirefox();
    try {
      const firefoxPage = await firefox.newPage();
      const { fragment, events } = await createFailure(assignment);
      expect(events.length).toBeGreaterThan(10);
      const url = `${server.url}/editor/?assignment=${assignment.id}${fragment}`;
      await page.goto(url);
      await page.waitForSelector('.button.main');
      expect(JSON.parse(await page.evaluate(replayInPage)), `${assignment.id} in Chromium`).toEqual(events);
      await firefoxPage.goto(url);
      await firefoxPage.waitForSelector('.button.main');
      expect(JSON.parse(await firefoxPage.evaluate(replayInPage)), `${assignment.id} in Firefox`).toEqual(
        events,
      );
    } finally {
      await firefox.close();
    }
  });
