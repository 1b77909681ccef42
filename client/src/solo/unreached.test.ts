import { expect, test } from 'vitest';
import { classCode, VirtualClass } from './virtual-class.js';

test('both tabs list each other as unreachable under client isolation, until the network allows a link', () => {
  const lesson = new VirtualClass(2, 3, { names: ['Kim', 'Ada'] });
  lesson.network.isCut = () => true;
  const [host, ada] = [lesson.host, lesson.tab(1)];
  for (const tab of [host, ada]) tab.open();
  const unreached = (): readonly (readonly string[])[] =>
    [host, ada].map(({ room }) => room.info().unreached);
  lesson.until(() => unreached().every((names) => names.length > 0));
  expect(unreached()).toEqual([['Ada'], ['Kim']]);
  expect(ada.room.info()).toMatchObject({ code: classCode, host: false });

  lesson.network.isCut = () => false;
  lesson.until(() => unreached().every((names) => names.length === 0), 120_000);
  expect(host.room.info().tabs).toHaveLength(2);
});
