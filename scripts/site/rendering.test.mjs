import { expect, it } from 'vitest';
import { renderSourceFile } from './code.mjs';
import { readSource } from './contents.mjs';
import { renderMarkdown } from './markdown.mjs';
import { describeExports, mergeLicenses } from './references.mjs';

it.each([
  ['../../SECURITY.md#threat-model', '../security.html#threat-model'],
  ['README.md', '../ko/index.html'],
  ['../../shared/src/sdk/api.ts', '../sdk/api.ts.html'],
  ['http://localhost:3000/playground/?tabs=5', '../../playground/?tabs=5'],
])('rewrites the link %s to %s', (link, url) => {
  expect(renderMarkdown('docs/ko/lessons.md', `[a](${link})`).html).toContain(`href="${url}"`);
});

it.each(['<script>a()</script>', 'a <img src=b>', '[a](javascript:b)', '[a](gone.md)', '[a](../..)'])(
  'rejects %s',
  (markdown) => {
    expect(() => renderMarkdown('docs/a.md', markdown)).toThrow(/contains HTML|broken link/);
  },
);

it('escapes HTML in headings and code', () => {
  expect(renderMarkdown('docs/a.md', '# `<b>`\n```sh\n<b>\n```\n```\n<b>\n```').html).not.toContain('<b>');
  expect(renderSourceFile('a.ts', "f('<b>'); // <b>").html).not.toContain('<b>');
});

it('links a function in a protocol guide to its line', () => {
  const folder = 'shared/src/protocols/raft';
  const { html } = renderMarkdown(`${folder}/README.md`, '| a |\n| - |\n| `leader.ts`: `advanceCommit` |');
  const line = Number(/leader\.ts\.html#L(\d+)/.exec(html)?.[1]);
  expect(readSource(`${folder}/leader.ts`).split('\n')[line - 1]).toContain('function advanceCommit');
});

it('documents exported declarations and their members, without function bodies', () => {
  const source = `type Hidden = 1;
    /** A node… */ export interface Node { /** Its id. */ id: string; stop(): void }
    export function start(): void { hidden(); }`;
  const { sections } = renderMarkdown('docs/a.md', describeExports([source], ['start']));
  expect(sections.map(({ heading, text }) => `${heading}:${text}`.replaceAll(/\s+/g, ' ').trim())).toEqual([
    'start: function start(): void',
    'Node: A node… interface Node',
    'id: id: string; Its id.',
    'stop: stop(): void',
  ]);
});

it('lists each bundled package once, and rejects one without a licence text', () => {
  expect(mergeLicenses(['## b - 1.0.0 (MIT)\nB', '## a\nA\n## b\nB']).match(/^## .*/gm)).toEqual([
    '## a',
    '## b',
  ]);
  expect(() => mergeLicenses(['## a - 1.0.0 (MIT)\n\n'])).toThrow('a has no licence text');
});
