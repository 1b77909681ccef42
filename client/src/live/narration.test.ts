import { signal } from '@preact/signals';
import { beforeEach, expect, test } from 'vitest';
import { leadersOf, partitionFaults } from '../narration/index.js';
import { splitSentence } from '../strings/index.js';
import { startByzantineScenario } from '../views/cluster/byzantine-scenarios.js';
import { describeEquivocation } from '../views/cluster/describe-equivocation.js';
import { chooseHeadline } from '../views/cluster/HeadlineBar.js';
import { crashMidBroadcast } from '../views/cluster/mid-send-crashes.js';
import { clusterMembersOf } from '../views/members.js';
import { pauseForScenarioPolls } from '../views/polls/scenario-pauses.js';
import { reducers } from '../views/reducers.js';
import { Screen } from '../views/screen.js';
import { SimulatedApp } from './simulated-app.js';
import { advanceUntilFound, stubBrowser } from './testing/virtual-browser.js';

beforeEach(() => stubBrowser());

const narrationOf = (screen: Screen) => screen.store.now.value.narration;

/** Returns the headline and its explanation as plain text. */
function headline(screen: Screen): string {
  const { text = '', why = '' } = chooseHeadline(screen, null, null) ?? {};
  return splitSentence(`${text} ${why}`.trim())
    .map((piece) => piece.text)
    .join('');
}

async function start(protocol: string, tabs: number) {
  const app = new SimulatedApp(tabs);
  await app.host('Ada');
  const screen = new Screen(app, signal(reducers));
  await app.sim.waitFor(app.quorate.start({ protocol }));
  await advanceUntilFound('all nodes run', () => narrationOf(screen).members.size === tabs);
  if (screen.kind === 'log')
    await advanceUntilFound('a leader is elected', () => leadersOf(narrationOf(screen)).length === 1);
  const [leader = ''] = leadersOf(narrationOf(screen));
  return { app, screen, leader, others: app.sim.tabs.filter(({ id }) => id !== leader) };
}

/** Collects the distinct headlines shown during the given number of turns. */
async function headlinesDuring(screen: Screen, turns: number): Promise<readonly string[]> {
  const seen: string[] = [];
  await advanceUntilFound('the turns have passed', () => seen.push(headline(screen)) >= turns);
  return [...new Set(seen)];
}

test('the headline for an agreement violation names the commands and stays after later commits', async () => {
  const { app, screen, leader, others } = await start('pbft', 4);
  const colluders = [leader, others.at(-1)?.id ?? ''];
  for (const { id, quorate } of app.sim.tabs)
    if (colluders.includes(id)) await app.sim.waitFor(quorate.byzantine.add(id, 'colluding'));
  const marked = () =>
    clusterMembersOf(screen).flatMap(({ id, byzantineStrategies }) =>
      byzantineStrategies === null ? [] : [id],
    );
  expect(marked()).toEqual([]);
  screen.sendMessage('pizza');
  await advanceUntilFound('both are proven Byzantine', () => headline(screen).includes('(2 of 4;'));
  const shown = headline(screen);
  expect(shown).toMatch(
    /^Agreement violated\. At sequence number \d+, \S.* has “pizza” but .+ has a null request/,
  );
  expect(marked().sort()).toEqual(colluders.sort());
  screen.sendMessage('kimbap');
  expect(await headlinesDuring(screen, 60)).toEqual([shown]);
  expect([...narrationOf(screen).committed.values()].map(({ text }) => text)).toContain('kimbap');
});

test('the narration does not identify an equivocating primary while agreement holds', async () => {
  const { app, screen, leader } = await start('pbft', 4);
  await app.sim.waitFor(app.quorate.pace.set(1 / 20));
  screen.act(() => startByzantineScenario(screen, 'equivocation', leader));
  const event = await advanceUntilFound('the equivocation is seen', () =>
    narrationOf(screen).events.find((each) => each.kind === 'equivocation'),
  );
  const { text, why } = describeEquivocation(screen, event);
  expect(text).toMatch(/^A node sent/);
  expect(why).not.toMatch(/leader|primary/);
  await advanceUntilFound('it is proven', () => screen.safety.value?.excluded.includes(leader));
  expect(clusterMembersOf(screen).filter(({ byzantineStrategies }) => byzantineStrategies !== null)).toEqual(
    [],
  );
});

test('a PBFT commit is explained by its quorum and its fault assumption', async () => {
  const { screen } = await start('pbft', 4);
  screen.sendMessage('pizza');
  await advanceUntilFound('it is committed', () => headline(screen).includes('is committed'));
  expect(headline(screen)).toContain('A quorum (3 of 4) committed it. 3f + 1 replicas tolerate f Byzantine nodes; here f = 1.');
});

test.each(['best-effort', 'reliable'])(
  '%s broadcast: no headline reveals the outcome before the poll',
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

test('a command whose entry was overwritten is reported as committed by a retry', async () => {
  const { app, screen, leader, others } = await start('raft', 3);
  const { sim, quorate } = app;
  const old = sim.tabs.find(({ id }) => id === leader) ?? sim.host;
  await sim.waitFor(old.quorate.broadcast('tea'));
  const ids = others.map(({ id }) => id);
  await sim.waitFor(quorate.faults.set(partitionFaults([leader], ids, [])));
  screen.act(() => old.quorate.broadcast('bulgogi'));
  await advanceUntilFound('a new leader is elected', () =>
    ids.includes(leadersOf(narrationOf(screen))[0] ?? ''),
  );
  await sim.waitFor(quorate.pace.set(1 / 20));
  await sim.waitFor(quorate.faults.clear());
  await advanceUntilFound('the entry is overwritten', () => headline(screen).includes('is overwritten'));
  expect(headline(screen)).not.toContain('never');
  await advanceUntilFound('the retry is committed', () => headline(screen).includes('“bulgogi” is committed'));
  expect(headline(screen)).toContain('The client retried');
});

test('hides the result of the last command while a past time is displayed', async () => {
  const { screen } = await start('raft', 3);
  screen.sendMessage('pizza');
  await advanceUntilFound('it is committed', () => screen.visibleLastMessage?.outcome.type === 'sent');
  await advanceUntilFound('there is an earlier timeline event', () => screen.previousEventIndex());
  screen.stepBack();
  expect(screen.visibleLastMessage).toBeNull();
  screen.goToNow();
  expect(screen.visibleLastMessage?.text).toBe('pizza');
});
