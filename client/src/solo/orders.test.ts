import { runnableProtocols } from '@quorate/shared/facts';
import { expect, test } from 'vitest';
import { sayNumbered } from '../views/parts/say-numbered.js';
import { virtualClass } from './virtual-class.js';
import type { VirtualTab } from './virtual-tab.js';

/** Returns the messages that this tab's node has delivered, in delivery order. */
function heard({ id, quorate }: VirtualTab): readonly string[] {
  const { run } = quorate.status();
  return quorate
    .trace()
    .flatMap((event) =>
      event.type === 'delivery' && event.node === id && event.run === run ? [event.preview] : [],
    );
}

/**
 * Broadcasts numbered messages from three tabs concurrently, with one link delayed. Returns the number of
 * distinct delivery orders among the nodes.
 */
async function ordersUnder(protocol: string): Promise<number> {
  const lesson = virtualClass(4, 8);
  const { tabs, host } = lesson;
  for (const tab of tabs) heard(tab);
  await lesson.answer(host.quorate.start({ protocol }));
  await lesson.answer(
    host.quorate.faults.add({ kind: 'delay', from: host.id, to: lesson.tab(3).id, ms: 40 }),
  );
  lesson.advance(2_000);
  const speakers = tabs.slice(0, 3);
  await lesson.answer(Promise.all(speakers.map(({ quorate }, i) => sayNumbered(quorate, `table ${i}`))));
  lesson.until(() => tabs.every((tab) => heard(tab).length === 15));
  const sets = new Set(tabs.map((tab) => heard(tab).toSorted().join()));
  expect(sets.size).toBe(1);
  return new Set(tabs.map((tab) => heard(tab).join())).size;
}

test.each(runnableProtocols('log'))(
  '%s delivers concurrent broadcasts in the same order at every node',
  async (protocol) => {
    expect(await ordersUnder(protocol)).toBe(1);
  },
);

test.each(runnableProtocols('broadcast'))('%s can deliver concurrent broadcasts in different orders at different nodes', async (protocol) => {
  expect(await ordersUnder(protocol)).toBeGreaterThan(1);
});
