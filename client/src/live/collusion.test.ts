import { describe, expect, test } from 'vitest';
import { nth } from '../solo/testing/lesson.js';
import { collusionTrial, isViolated, pbftClass, type Scenario, submit } from './testing/collusion.js';

const plain: Scenario = {
  seed: 1,
  backup: 0,
  first: 'primary',
  before: 'nothing',
  between: 'nothing',
  after: 'nothing',
  byHost: 'neither',
  submitter: 0,
  commands: 1,
  pace: 1,
};

describe('collusion between the primary and one backup of four PBFT replicas', () => {
  test.each<Partial<Scenario>>([
    {},
    { seed: 2, first: 'backup', backup: 1, before: 'commit', submitter: 2 },
    { seed: 3, between: 'commit', submitter: 3, commands: 3 },
    { seed: 4, before: 'view-change', pace: 1 / 20 },
    { seed: 5, after: 'reload-colluders', byHost: 'backup' },
    { seed: 1, first: 'backup', before: 'view-change', between: 'reload-host' },
    { seed: 6, between: 'reload-host', byHost: 'primary', submitter: 1 },
  ])('violates agreement on the next command: %o', async (varied) => {
    await collusionTrial({ ...plain, ...varied });
  });
});

test('a colluding primary follows the protocol once its partner has stopped colluding', async () => {
  const { lesson, replicas, primary, backups } = await pbftClass(7);
  const [partner = primary] = backups;
  for (const { id, quorate } of [primary, partner]) await lesson.answer(quorate.lies.add(id, 'colluding'));
  await lesson.answer(partner.quorate.lies.remove(partner.id));
  lesson.advance(100);
  for (const tab of replicas) await lesson.answer(submit(tab, tab.name));
  lesson.advance(3_000);
  expect(isViolated(lesson.host)).toBe(false);
  expect(new Set(replicas.map(({ quorate }) => quorate.status().digest)).size).toBe(1);
  expect(lesson.host.quorate.evidence()).toEqual([]);
});

test('the checker reports conflicting batches of different lengths as an agreement violation', async () => {
  const { lesson, primary, backups } = await pbftClass(8);
  const { host } = lesson;
  await lesson.answer(submit(host, 'tea'));
  for (const { id, quorate } of [primary, ...backups.slice(0, 1)])
    await lesson.answer(quorate.lies.add(id, 'colluding'));
  lesson.advance(100);
  // Both commands travel in one request, which one correct replica receives as a single null entry.
  await lesson.answer(Promise.all([submit(host, 'pizza'), submit(host, 'kimbap')]));
  lesson.until(() => isViolated(host), 3_000);
});

test('a violation remains after a correct replica turns Byzantine and reveals itself, also after a reload', async () => {
  const { lesson, primary, backups } = await pbftClass(2);
  const { host } = lesson;
  for (const { id, quorate } of [primary, nth(backups, 0)])
    await lesson.answer(quorate.lies.add(id, 'colluding'));
  lesson.advance(100);
  await lesson.answer(submit(host, 'pizza'));
  lesson.until(() => isViolated(host), 3_000);
  const { id, quorate } = nth(backups, 1);
  await lesson.answer(quorate.lies.add(id, 'delaying'));
  await lesson.answer(quorate.reveal(id));
  lesson.advance(500);
  expect(host.quorate.safety()?.leftOut).toContain(id);
  expect(isViolated(host)).toBe(true);
  host.close();
  host.open();
  lesson.advance(3_000);
  lesson.until(() => isViolated(host) && host.quorate.safety()?.leftOut.length === 3, 5_000);
});
