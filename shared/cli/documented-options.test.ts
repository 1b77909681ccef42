import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { listProtocolNames } from '../src/manifest.js';
import { protocols } from '../src/registry.js';

describe.each(listProtocolNames())('the README of %s', (protocolName) => {
  const { parseOptions } = protocols[protocolName];
  const defaults = parseOptions({}) as { readonly [name: string]: unknown };
  const rows = readOptionTable(protocolName);

  test('lists every option with its default', () => {
    const listed = Object.fromEntries(rows.map(({ name, defaultValue }) => [name, defaultValue]));
    // Options of an underlying protocol are documented in that protocol's README.
    const known = Object.entries(defaults).map(([name, value]) => [
      name,
      typeof value === 'object' ? '' : String(value),
    ]);
    expect(listed).toEqual(Object.fromEntries(known));
  });

  test.each(rows.filter(({ range }) => range !== ''))(
    'rejects values of $name outside the documented range $range',
    ({ name, range }) => {
      const [min, max] = range.split(' to ').map(Number);
      const message = `${name} must be a whole number from ${range}.`;
      for (const beyond of [Number(min) - 1, Number(max) + 1])
        expect(() => parseOptions({ [name]: beyond })).toThrow(message);
    },
  );
});

type Row = { readonly name: string; readonly defaultValue: string; readonly range: string };

/** Parses the table of options in a protocol's README. */
function readOptionTable(protocolName: string): Row[] {
  const readme = readFileSync(new URL(`../src/protocols/${protocolName}/README.md`, import.meta.url), 'utf8');
  const [, section = ''] = /\n## Options\n(.*?)(?:\n## |$)/s.exec(readme) ?? [];
  return section
    .split('\n')
    .filter((line) => line.startsWith('| `'))
    .map((line) => {
      const [, name = '', defaultValue = '', range = ''] = line.split('|').map((cell) => cell.trim());
      return { name: name.replaceAll('`', ''), defaultValue, range };
    });
}
