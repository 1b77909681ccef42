import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { findLesson } from '../../course/curriculum.js';
import { startZab } from '../../course/zab/set-up.js';
import { lessonLanguage } from '../../ui/text/example-values.js';
import { stripMarkup } from '../../ui/text/sentence.js';
import { createStores } from '../../workbench/stores/index.js';
import { Stage } from '../stage/stage.js';
import { ExperimentSession, ExperimentTrial } from './experiment-session.js';

beforeEach(() => stubBrowser());

async function createExperiment(id = 'election-restriction'): Promise<ExperimentSession> {
  const { lesson } = findLesson(id) ?? expect.fail('the lesson is missing');
  const cluster = new SimulatedCluster({ names: ['Sora', 'Kofi', 'Oto'] });
  await cluster.waitFor(
    cluster.control.start({ protocol: 'raft', voters: cluster.nodes.value.map(({ id }) => id) }),
  );
  return new ExperimentSession(lesson, createStores({ cluster, room: null, connection: null }));
}

async function chooseAndSkip(experiment: ExperimentSession, ...values: readonly string[]): Promise<void> {
  const trials = values.map((value) => experiment.choose(value));
  experiment.skip();
  await Promise.all(trials);
}

it('only sets up the safe trial before the first choice', async () => {
  const experiment = await createExperiment();
  await experiment.choose();
  expect(experiment.figure).toMatchObject({ isRunning: false, warning: undefined });
  expect(experiment.outcomes).toEqual([]);
});

it('cancels a trial at the next choice, and names the voters as the lesson does', async () => {
  const experiment = await createExperiment();
  await chooseAndSkip(experiment, 'on', 'off');
  expect(experiment.outcomes).toMatchObject([{ value: 'off', isViolation: true }]);
  expect(stripMarkup(experiment.outcome?.headline ?? '')).toMatch(/^Oto wins/);
  expect(experiment.figure?.warning).toContain('unsafe');
});

it('submits the example values of the room’s lesson', async () => {
  lessonLanguage.value = 'ko';
  onTestFinished(() => {
    lessonLanguage.value = undefined;
  });
  const experiment = await createExperiment();
  await chooseAndSkip(experiment, 'off');
  expect(experiment.outcome?.headline).toContain('overwrites 녹차');
});

it('stops playing if a trial fails', async () => {
  const experiment = await createExperiment();
  vi.spyOn(ExperimentTrial.prototype, 'play').mockRejectedValueOnce(new Error('timed out'));
  await expect(experiment.choose('off')).rejects.toThrow('timed out');
  expect(experiment.isPlaying).toBe(false);
});

it('lists each value once, most recent first', async () => {
  const experiment = await createExperiment();
  for (const value of ['on', 'off', 'on']) await chooseAndSkip(experiment, value);
  expect(experiment.outcomes.map(({ value }) => value)).toEqual(['on', 'off']);
});

it('gives ZAB’s leader the name of the lesson’s leader, wherever that is in the list of voters', async () => {
  const zab = findLesson('zab-broadcast')?.lesson ?? expect.fail('the lesson is missing');
  const cluster = new SimulatedCluster({ names: ['Sora', 'Kofi', 'Oto'] });
  const [leader] = await startZab(new Stage(cluster, cluster), 3);
  const page = createStores({ cluster, room: null, connection: null });
  const experiment = new ExperimentSession(zab, page);
  await experiment.choose();
  const { run } = experiment.figure ?? expect.fail('no figure');
  expect(run.nameOf(run.observe(run.voters[0] ?? '')?.leader ?? '')).toBe(page.roster.nameOf(leader));
});

it('shows a slider’s outcome without playing or simulating, once it is prepared', async () => {
  const experiment = await createExperiment('stable-leader');
  await experiment.prepare();
  const advance = vi.spyOn(SimulatedCluster.prototype, 'advance');
  onTestFinished(() => advance.mockRestore());
  const shown = experiment.choose(2, false);
  // A group's slider would be disabled under the finger.
  expect(experiment.isPlaying).toBe(false);
  await shown;
  expect(experiment.outcome?.summary).toBe('6 round trips');
  expect(advance).not.toHaveBeenCalled();
});

it('crashes each clicked node, and restores it at a second click', async () => {
  const experiment = await createExperiment('leader-election');
  await experiment.choose();
  for (const position of [0, 2, 0]) await experiment.choose(experiment.findClickedValue(position), false);
  expect(experiment.outcomes.map(({ summary }) => summary)).toEqual([
    'same leader',
    'no leader',
    'leader replaced',
  ]);
  expect(stripMarkup(experiment.formatValue(experiment.value))).toBe('Oto');
});
