import { strategies } from '@quorate/shared/faults';
import { describe, expect, test } from 'vitest';
import { leaderOf } from './testing/lesson.js';
import { virtualClass } from './virtual-class.js';
import type { VirtualTab } from './virtual-tab.js';

/** Returns the Byzantine strategies that are active on this tab's own node. */
function liesOf({ id, room }: VirtualTab): readonly string[] {
  return room.info().liars.flatMap(({ node, strategy, ended }) => (node === id && !ended ? [strategy] : []));
}

test('a late joiner receives evidence of equivocation without subscribing to the run’s trace', async () => {
  const lesson = virtualClass(6, 31);
  const { host, tabs } = lesson;
  const [always, late] = [lesson.tab(4), lesson.tab(5)];
  late.close();
  await lesson.answer(host.quorate.start({ protocol: 'pbft', voters: tabs.slice(0, 4).map(({ id }) => id) }));
  const { id: liar } = leaderOf(lesson, tabs.slice(0, 4));
  await lesson.answer(host.quorate.lies.add(liar, 'equivocating'));
  const proved = ({ quorate }: VirtualTab) =>
    quorate.evidence().map(({ sender, slot }) => `${sender} ${slot}`);
  for (let value = 0; value < 3; value += 1)
    await lesson.answer(always.quorate.submit({ op: 'put', path: '/a', value }));
  lesson.until(() => proved(always).length > 0);
  // The evidence must survive the departure of the node that found it.
  for (const { foundBy } of always.quorate.evidence().filter((entry) => entry.kind === 'signed'))
    tabs.find(({ id, isOpen }) => id === foundBy && isOpen)?.close();
  lesson.advance(5_000);
  late.open();
  lesson.advance(5_000);
  expect(proved(late).toSorted()).toEqual(proved(always).toSorted());
});

describe('removing a Byzantine behaviour', () => {
  test('a behaviour removed by a co-host stays removed after the host who added it reloads', async () => {
    const lesson = virtualClass(5, 31);
    const { host } = lesson;
    const [jun, one, other] = [lesson.tab(1), lesson.tab(2), lesson.tab(3)];
    await lesson.answer(host.quorate.start({ protocol: 'pbft' }));
    await lesson.answer(host.quorate.members.appoint(jun.id));
    lesson.until(() => jun.room.info().coHost);
    await lesson.answer(host.quorate.lies.add(one.id, 'colluding'));
    await lesson.answer(host.quorate.lies.add(other.id, 'colluding'));
    await lesson.answer(jun.quorate.lies.remove(one.id));
    expect(liesOf(one)).toEqual([]);
    host.close();
    host.open();
    lesson.until(() => host.mesh.links().get(one.id)?.state === 'direct');
    lesson.advance(5_000);
    expect([liesOf(one), liesOf(other)]).toEqual([[], ['colluding']]);
    // The host also learns of the removal.
    expect(host.room.info().liars.map(({ node }) => node)).toEqual([other.id]);
  });

  test('a revealed and removed behaviour does not return when another one is added', async () => {
    const lesson = virtualClass(4, 3);
    const { quorate } = lesson.host;
    await lesson.answer(quorate.start({ protocol: 'pbft' }));
    await lesson.answer(quorate.pause());
    for (const strategy of strategies) {
      const lie = async (liar: string): Promise<void> => {
        await quorate.lies.remove(liar);
        await quorate.lies.add(liar, strategy);
        await quorate.reveal(liar);
      };
      await lesson.answer(Promise.all(quorate.status().voters.map(lie)));
      for (const tab of lesson.tabs) expect(liesOf(tab)).toEqual([strategy]);
    }
  });
});
