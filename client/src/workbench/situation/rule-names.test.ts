import { getChangeableRules } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import { readSituation } from '@quorate/runtime/situation-text';
import { expect, test } from 'vitest';
import { protocolViews } from '../../protocols/registry.js';
import { listRules } from '../../protocols/rule-book.js';
import { readInEachLanguage } from '../../ui/text/language.js';

test('a situation takes every changeable rule by the name that the screen gives it, in both languages', async () => {
  const names = await readInEachLanguage(() =>
    Object.entries(protocolViews).flatMap(([protocol, { rules: book }]) => {
      const { rules } = getChangeableRules(findManifest(protocol));
      const rows = book === undefined ? [] : listRules(book);
      return rules.map((id) => ({ protocol, id, name: rows.find((row) => row.id === id)?.name }));
    }),
  );
  for (const { protocol, id, name } of names.flat()) {
    const { situation } = readSituation(`protocol: ${protocol}\nnodes: 4\nrules off: ${name}`);
    expect(situation?.disabledRules, name).toEqual([id]);
  }
});
