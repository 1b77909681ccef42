import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { readExample } from '../testing/programs.js';

/** Replacements in a program's source, applied in order. Each must match. */
export type Edits = readonly (readonly [from: string | RegExp, to: string])[];

/** A correct solution: edits of the reference solution, or a file in the assignment's `styles` folder. */
export type Style = Edits | { readonly file: string; readonly edits?: Edits };

export type Mistake = {
  /** The name of the correct solution that the edits apply to. The default is the reference solution. */
  readonly style?: string;
  readonly edits: Edits;
  /** The id of a test that detects the mistake. */
  readonly test: string;
  /** Matches the title and explanation of the violation that this test reports. */
  readonly report: RegExp;
};

/** The handwritten programs that measure an assignment's tests, by name. */
export type Corpus = {
  readonly correct: Readonly<Record<string, Style>>;
  readonly mistakes: Readonly<Record<string, Mistake>>;
  /** The names of the programs that the default suite runs, if not all. The full suite runs every program. */
  readonly quick?: readonly string[];
};

const { resolve } = createRequire(import.meta.url);

export async function loadCorpus(id: string): Promise<Corpus> {
  const module: { corpus: Corpus } = await import(new URL(`./${id}/corpus.js`, import.meta.url).href);
  return module.corpus;
}

/** Returns the edited source. Throws if an edit does not match. */
export function applyEdits(original: string, edits: Edits): string {
  return edits.reduce((source, [from, to]) => {
    const index = typeof from === 'string' ? source.indexOf(from) : source.search(from);
    if (index < 0) throw new RangeError(`the program does not contain ${from}`);
    return source.replace(from, to);
  }, original);
}

/** Returns the source of a correct solution to the assignment with this id. */
export function readStyle(id: string, style: Style): string {
  if (!('file' in style)) return applyEdits(readExample(`${id}.ts`), style);
  const path = resolve(`@quorate/grader/corpus/${id}/styles/${style.file}`);
  return applyEdits(readFileSync(path, 'utf8'), style.edits ?? []);
}

/** Returns the source of a wrong solution to the assignment with this id. */
export function readMistake(id: string, { correct }: Corpus, { style, edits }: Mistake): string {
  const base = style === undefined ? [] : correct[style];
  if (base === undefined) throw new RangeError(`${id} has no correct solution named "${style}"`);
  return applyEdits(readStyle(id, base), edits);
}

/** Queues a reference solution's messages, and sends them from a timer in reverse order. */
export const deferredSends: Edits = [
  [/node\.send\(/g, 'enqueue(node, '],
  [
    /export default (defineProtocol[\s\S]*)/,
    `const protocol = $1
    const outbox = [];
    function enqueue(node, to, message) {
      if (outbox.push([to, message]) === 1) node.setTimer('flush', 15);
    }
    export default {
      ...protocol,
      onTimer(node, name) {
        if (name !== 'flush') return protocol.onTimer(node, name);
        for (const [to, message] of outbox.splice(0).reverse()) node.send(to, message);
      },
    };`,
  ],
  [/node\.broadcast\(/g, 'for (const peer of node.peers) enqueue(node, peer, '],
];

/** Replaces a reference solution's messages to its own node with direct calls. */
export const directCalls: Edits = [
  [/node\.send\(/g, 'send(node, '],
  [
    /export default (defineProtocol[\s\S]*)/,
    `const protocol = $1
    function send(node, to, message) {
      if (to === node.id) protocol.onMessage(node, to, message);
      else node.send(to, message);
    }
    export default protocol;`,
  ],
];
