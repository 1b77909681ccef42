import { signal } from '@preact/signals';
import { beforeEach, expect, test } from 'vitest';
import { advanceTimeUntilFound, stubBrowser } from '../../../testing/live/virtual-browser.js';
import { describeEquivocation } from '../../features/byzantine/describe-equivocation.js';
import { pauseForScenarioPolls } from '../../features/polls/scenario-pauses.js';
import { startByzantineScenario } from '../../lessons/scenarios/byzantine-scenarios.js';
import { crashMidBroadcast } from '../../lessons/scenarios/mid-send-crashes.js';
import { createPartitionFaults, findLeaders } from '../../model/narration/index.js';
import { chooseHeadline } from '../../screens/cluster/HeadlineBar.js';
import { getClusterMembers } from '../../screens/members.js';
import { reducers } from '../../screens/reducers.js';
import { Screen } from '../../screens/screen.js';
import { parseSentenceMarkup } from '../../strings/index.js';
import { SimulatedApp } from './simulated-app.js';

beforeEach(() => stubBrowser());

const narrationOf = (screen: Screen) => screen.store.now.value.narration;

/** Returns the headline and its explanation as plain text. */
function headline(screen: Screen): string {
  const { text = '', why = '' } = chooseHeadline(screen, null, null) ?? {};
  return parseSentenceMarkup(`${text} ${why}`.trim())
    .map((piece) => piece.text)
    .join('');
}

async function start(protocol: string, tabs: number) {
  const app = new SimulatedApp(tabs);
  await app.host('Ada');
  const screen = new Screen(app, signal(reducers));
  await app.sim.waitFor(app.quorate.start({ protocol }));
  await advanceTimeUntilFound('all nodes run', () => narrationOf(screen).members.size === tabs);
  if (screen.kind === 'log')
    await advanceTimeUntilFound('a leader is elected', () => findLeaders(narrationOf(screen)).length === 1);
  const [leader = ''] = findLeaders(narrationOf(screen));
  return { app, screen, leader, others: app.sim.tabs.filter(({ id }) => id !== leader) };
}

/** Advances time while sampling the on-screen headline `turns` times, and returns the distinct headlines. */
async function headlinesDuring(screen: Screen, turns: number): Promise<readonly string[]> {
  const seen: string[] = [];
  await advanceTimeUntilFound('the turns have passed', () => seen.push(headline(screen)) >= turns);
  return [...new Set(seen)];
}

test('the on-screen headline keeps reporting an agreement violation after later commits', async () => {
  const { app, screen, leader, others } = await start('pbft', 4);
  const colluders = [leader, others.at(-1)?.id ?? ''];
  for (const { id, quorate } of app.sim.tabs)
    if (colluders.includes(id)) await app.sim.waitFor(quorate.byzantine.add(id, 'colluding'));
  const marked = () =>
    getClusterMembers(screen).flatMap(({ id, byzantineStrategies }) =>
      byzantineStrategies === null ? [] : [id],
    );
  expect(marked()).toEqual([]);
  screen.sendMessage('pizza');
  await advanceTimeUntilFound('both are proven Byzantine', () => headline(screen).includes('(2 of 4).'));
  const shown = headline(screen);
  expect(shown).toMatch(
    /^Agreement violated\. At sequence number \d+, \S.* has “pizza” but .+ has a null request/,
  );
  expect(marked().sort()).toEqual(colluders.sort());
  screen.sendMessage('kimbap');
  expect(await headlinesDuring(screen, 60)).toEqual([shown]);
  expect([...narrationOf(screen).committed.values()].map(({ text }) => text)).toContain('kimbap');
});

test('the on-screen commentary does not reveal that the primary equivocates while agreement still holds', async () => {
  const { app, screen, leader } = await start('pbft', 4);
  await app.sim.waitFor(app.quorate.pace.set(1 / 20));
  screen.act(() => startByzantineScenario(screen, 'equivocation', leader));
  const event = await advanceTimeUntilFound('the equivocation is seen', () =>
    narrationOf(screen).events.find((each) => each.kind === 'equivocation'),
  );
  const { text, why } = describeEquivocation(screen, event);
  expect(text).toMatch(/^A node sent/);
  expect(why).not.toMatch(/leader|primary/);
  await advanceTimeUntilFound('it is proven', () => screen.safety.value?.excluded.includes(leader));
  expect(getClusterMembers(screen).filter(({ byzantineStrategies }) => byzantineStrategies !== null)).toEqual(
    [],
  );
});

test('the headline for a PBFT commit states the quorum size and how many Byzantine nodes are tolerated', async () => {
  const { screen } = await start('pbft', 4);
  screen.sendMessage('pizza');
  await advanceTimeUntilFound('it is committed', () => headline(screen).includes('is committed'));
  expect(headline(screen)).toContain(
    'A quorum (3 of 4) committed it. 3f + 1 replicas tolerate f Byzantine nodes; here f = 1.',
  );
});

test.each(['best-effort', 'reliable'])(
  '%s broadcast: the on-screen headline does not give away the outcome before students are asked to predict it',
  async (protocol) => {
    const { app, screen } = await start(protocol, 5);
    await app.sim.waitFor(app.quorate.pace.set(1 / 20));
    pauseForScenarioPolls(screen, 'mid-broadcast-crash');
    const others = screen.nodes.value.filter((node) => node !== screen.self?.id);
    screen.act(() => crashMidBroadcast(app.quorate, others, 'hello'));
    const seen = (await headlinesDuring(screen, 100)).join('\n');
    expect(seen).toMatch(/Ada (has )?crashed/);
    expect(seen).not.toMatch(/never|relay|gossips|resume|can still arrive/i);
  },
);

test('a command that commits after its first log entry was overwritten is described on screen as a retry', async () => {
  const { app, screen, leader, others } = await start('raft', 3);
  const { sim, quorate } = app;
  const old = sim.tabs.find(({ id }) => id === leader) ?? sim.host;
  await sim.waitFor(old.quorate.broadcast('tea'));
  const ids = others.map(({ id }) => id);
  await sim.waitFor(quorate.faults.set(createPartitionFaults([leader], ids, [])));
  screen.act(() => old.quorate.broadcast('bulgogi'));
  await advanceTimeUntilFound('a new leader is elected', () =>
    ids.includes(findLeaders(narrationOf(screen))[0] ?? ''),
  );
  await sim.waitFor(quorate.pace.set(1 / 20));
  await sim.waitFor(quorate.faults.clear());
  await advanceTimeUntilFound('the entry is overwritten', () => headline(screen).includes('is overwritten'));
  expect(headline(screen)).not.toContain('never');
  await advanceTimeUntilFound('the retry is committed', () =>
    headline(screen).includes('“bulgogi” is committed'),
  );
  expect(headline(screen)).toContain('The client retried');
});

test("hides the result of the user's last command while the user views an earlier point of the run", async () => {
  const { screen } = await start('raft', 3);
  screen.sendMessage('pizza');
  await advanceTimeUntilFound('it is committed', () => screen.visibleLastMessage?.outcome.type === 'sent');
  await advanceTimeUntilFound('there is an earlier timeline event', () => screen.previousEventIndex());
  screen.stepBack();
  expect(screen.visibleLastMessage).toBeNull();
  screen.goToNow();
  expect(screen.visibleLastMessage?.text).toBe('pizza');
});
