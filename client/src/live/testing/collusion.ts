import { expect } from 'vitest';
import { agreed, leaderOf, nth, without } from '../../solo/testing/lesson.js';
import { type VirtualClass, virtualClass } from '../../solo/virtual-class.js';
import type { VirtualTab } from '../../solo/virtual-tab.js';

type Interlude = 'nothing' | 'commit' | 'view-change' | 'reload-host' | 'reload-colluders';

/** The parameters of a test in which a PBFT primary and one backup start colluding. */
export type Scenario = {
  readonly seed: number;
  /** Index of the colluding backup among the three backups. */
  readonly backup: number;
  readonly first: 'primary' | 'backup';
  /** What happens before the first replica colludes, between the two, and after the second. */
  readonly before: Interlude;
  readonly between: Interlude;
  readonly after: Interlude;
  /** The replica that the host makes Byzantine. Any other colluder enables the behaviour from its own tab. */
  readonly byHost: 'neither' | 'primary' | 'backup';
  /**
   * Index of the tab that submits the first command. The following tabs submit the remaining commands
   * concurrently.
   */
  readonly submitter: number;
  readonly commands: number;
  readonly pace: number;
};

/** Starts PBFT on four of five tabs. The host is a replica under odd seeds, and only a client under even seeds. */
export async function pbftClass(seed: number) {
  const lesson = virtualClass(5, seed, { isFast: true });
  const replicas = seed % 2 === 1 ? lesson.tabs.slice(0, 4) : lesson.tabs.slice(1);
  await lesson.answer(lesson.host.quorate.start({ protocol: 'pbft', voters: replicas.map(({ id }) => id) }));
  const primary = leaderOf(lesson, replicas);
  return { lesson, replicas, primary, backups: without(replicas, primary) };
}

export function submit({ quorate }: VirtualTab, value: string): Promise<unknown> {
  return quorate.submit({ op: 'put', path: '/lunch', value });
}

export function isViolated({ quorate }: VirtualTab): boolean {
  return quorate.safety()?.rules.find(({ rule }) => rule === 'agreement')?.verdict === 'broken';
}

/**
 * Runs a collusion scenario. Asserts that the two correct replicas diverge, and that no tab knows of a
 * colluder unless it is that colluder or configured it.
 */
export async function collusionTrial(scenario: Scenario): Promise<VirtualClass> {
  const { lesson, replicas } = await pbftClass(scenario.seed);
  const { host, tabs } = lesson;
  await play(lesson, replicas, [], scenario.before);
  const primary = leaderOf(lesson, replicas);
  const roles = { primary, backup: nth(without(replicas, primary), scenario.backup) };
  const colluders = Object.values(roles);
  const collude = (role: keyof typeof roles): Promise<void> =>
    lesson.answer(
      (scenario.byHost === role ? host : roles[role]).quorate.lies.add(roles[role].id, 'colluding'),
    );
  await collude(scenario.first);
  await play(lesson, replicas, [roles[scenario.first]], scenario.between);
  await collude(scenario.first === 'primary' ? 'backup' : 'primary');
  await play(lesson, replicas, colluders, scenario.after);

  for (const tab of without(tabs, ...colluders)) {
    const known = tab === host && scenario.byHost !== 'neither' ? [roles[scenario.byHost].id] : [];
    expect(tab.room.info().liars.map(({ node }) => node)).toEqual(known);
  }
  await lesson.answer(host.quorate.pace.set(scenario.pace));
  lesson.advance(100);
  for (let i = 0; i < scenario.commands; i += 1)
    // After a violation a client may never get enough matching replies, so the outcome does not matter here.
    void Promise.allSettled([submit(nth(tabs, (scenario.submitter + i) % tabs.length), `dish ${i}`)]);
  const correct = without(replicas, ...colluders).map(({ id }) => id);
  const areCorrectApart = (): boolean =>
    (host.quorate.safety()?.rules.find(({ rule }) => rule === 'agreement')?.breaks ?? []).some(
      ({ sides }) => sides.filter(({ nodes }) => nodes.some((node) => correct.includes(node))).length === 2,
    );
  // Pending promises make progress only during `waitFor`.
  for (let waitedMs = 0; waitedMs < 3_000 / scenario.pace && !areCorrectApart(); waitedMs += 100) {
    await lesson.answer(Promise.resolve());
    lesson.advance(100);
  }
  expect(areCorrectApart()).toBe(true);
  return lesson;
}

async function play(
  lesson: VirtualClass,
  replicas: readonly VirtualTab[],
  colluders: readonly VirtualTab[],
  interlude: Interlude,
): Promise<void> {
  const { host } = lesson;
  const reload = (tab: VirtualTab): void => {
    tab.close();
    tab.open();
    lesson.advance(3_000);
  };
  switch (interlude) {
    case 'nothing':
      return;
    case 'commit':
      await lesson.answer(submit(host, 'tea'));
      return agreed(lesson, replicas);
    case 'view-change': {
      const old = leaderOf(lesson, replicas);
      await lesson.answer(host.quorate.crash(old.id));
      await lesson.answer(submit(nth(without(replicas, old), 0), 'tea'));
      await lesson.answer(host.quorate.restart(old.id));
      lesson.advance(3_000);
      return agreed(lesson, replicas);
    }
    case 'reload-host':
      return reload(host);
    case 'reload-colluders':
      for (const tab of colluders) reload(tab);
  }
}
