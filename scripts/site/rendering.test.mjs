import { expect, it } from 'vitest';
import { rewriteLinks } from './markdown.mjs';
import { describeExports, describeProtocolOptions, mergeLicenses } from './references.mjs';

it.each([
  ['../../SECURITY.md#threat-model', '(./../security.md#threat-model)'],
  ['README.md', '(./../ko/index.md)'],
  ['../../.dependency-cruiser.mjs', '(./../dependency-cruiser.mjs.txt)'],
  ['../../shared/grader/src/sdk/api.ts', '(./../grader/sdk/api.ts.txt)'],
  ['http://localhost:3000/playground/?tabs=5', '(./../../playground/?tabs=5){target="_self"}'],
])('rewrites the link %s to %s', (link, target) => {
  expect(rewriteLinks('docs/ko/lessons.md', `[a](${link})`).markdown).toBe(`[a]${target}`);
});

it.each(['[a](javascript:b)', '[a](gone.md)', '[a](../..)'])('rejects %s, except in code', (link) => {
  expect(() => rewriteLinks('docs/a.md', link)).toThrow('broken link');
  expect(rewriteLinks('docs/a.md', `~~~~\n${link}\n~~~~`).markdown).toContain(link);
});

it('links a file name in a protocol guide to that file', () => {
  const folder = 'shared/protocols/src/raft';
  expect(rewriteLinks(`${folder}/README.md`, '`leader.ts`').linkedFiles).toEqual([`${folder}/leader.ts`]);
});

it('documents exported declarations and their members, without function bodies', () => {
  const source = `type Hidden = 1;
    /** A node… */ export interface Node { /** Its id. */ id: string; stop(): void }
    export function start(): void { hidden(); }`;
  expect(
    describeExports([source], ['start'])
      .replaceAll(/(?:~~~~(?:ts)?|\s)+/g, ' ')
      .trim(),
  ).toBe(
    '## start function start(): void ## Node A node… interface Node ### id id: string; Its id. ### stop stop(): void',
  );
});

it('documents a type that is imported from shared, and the types that it refers to', () => {
  const page = describeExports(["import type { Command } from '@quorate/protocols/commands';"], []);
  expect(page.match(/(?<=^## ).*/gm)).toEqual(['Command', 'Json']);
});

it('lists the default, range and meaning of each protocol option', async () => {
  const { raft, pbft, gossip } = await describeProtocolOptions();
  expect(raft).toContain('| `preVote` | false | | Enables PreVote');
  expect(pbft).toContain('| `retryMinMs` | 300 | 20 to 5000 | Initial wait');
  expect(gossip).toContain('| `fanOutAmong` | links | links, voters | Whether');
});

it('lists each bundled package once, and rejects one without a licence text', () => {
  expect(mergeLicenses(['## b - 1.0.0 (MIT)\nB', '## a\nA\n## b\nB']).match(/^## .*/gm)).toEqual([
    '## a',
    '## b',
  ]);
  expect(() => mergeLicenses(['## a - 1.0.0 (MIT)\n\n'])).toThrow('a has no licence text');
});
