import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { hostilePrograms } from '../../../testing/hostile-programs.js';
import { loadEngine } from '../../../testing/programs.js';
import { compileProgram, ProgramError, Sandbox } from '../index.js';

const options = { id: 'n1', peers: ['n2', 'n3'], durable: null, seed: 1, recordsLines: true };
const tick = { kind: 'timer', name: 'tick' } as const;

async function load(source: string): Promise<Sandbox> {
  return new Sandbox(await (await loadEngine()).instantiate(), compileProgram(source));
}

const define = (fields: string) => `export default defineProtocol({ ${fields} });`;

async function getError(source: string): Promise<ProgramError> {
  try {
    (await load(source)).start(options, 0);
  } catch (error) {
    if (error instanceof ProgramError) return error;
    throw error;
  }
  throw new Error('the program did not fail');
}

describe('a sandbox', () => {
  it('copies a message when it is sent, and records the source line', async () => {
    const sandbox = await load(
      define(`onStart(node) {
        const message: { type: string } = { type: 'A' };
        node.broadcast(message);
        message.type = 'B';
      }`),
    );
    expect(sandbox.start(options, 0).actions).toEqual(
      options.peers.map((to) => ({ kind: 'send', to, message: { type: 'A' }, line: 3 })),
    );
  });

  it('runs the first protocol in docs/sdk.md', async () => {
    const guide = readFileSync(new URL('../../../../../docs/sdk.md', import.meta.url), 'utf8');
    const sandbox = await load(/```js\s(.*?)```/s.exec(guide)?.[1] ?? '');
    const message = { type: 'Hello' };
    expect(sandbox.start(options, 0)).toMatchObject({
      durable: '{"starts":1}',
      actions: options.peers.map((to) => ({ to, message })),
    });
    expect(sandbox.handle({ kind: 'message', from: 'n2', message }, 1).actions).toEqual([]);
  });

  it('keeps only durable state across a restart', async () => {
    const sandbox = await load(`let count = 0; const bytes = new Uint8Array(1e6);
      ${define(`durable: () => ({ count: 0 }), volatile: () => ({ count: 0 }), onTimer(node) {
        Math.count = (Math.count ?? 0) + 1;
        node.log(++node.durable.count, ++node.volatile.count, ++count, Math.count, ++bytes[999999]);
      }`)}`);
    sandbox.start(options, 0);
    const { durable } = sandbox.handle(tick, 1);
    expect(sandbox.start({ ...options, durable }, 2).durable).toBeNull();
    expect(sandbox.handle(tick, 3).actions).toMatchObject([{ text: '2 1 1 1 1' }]);
  });

  it('derives time and randomness from its inputs', async () => {
    const source = define('onStart(node) { node.log(Date.now(), Math.random(), node.random(1, 1e6)); }');
    const [a, b] = [await load(source), await load(source)];
    expect(a.start(options, 7)).toEqual(b.start(options, 7));
    expect(a.usage).toEqual(b.usage);
    expect(a.start({ ...options, seed: 2 }, 7)).not.toEqual(b.start(options, 7));
  });

  it('restarts after the engine has trapped', async () => {
    const sandbox = await load(
      define("onStart(node) { node.log('up'); }, onTimer() { [].indexOf.call({ length: 2 ** 52 }, 1); }"),
    );
    const started = sandbox.start(options, 0);
    expect(() => sandbox.handle(tick, 1)).toThrow(ProgramError);
    expect(sandbox.start(options, 0)).toEqual(started);
  });

  it('runs out of memory if a message does not fit', async () => {
    const sandbox = await load(
      define(`onStart(node) {
        const kept = (node.volatile.kept = []);
        // Freeing these leaves small gaps, so that this handler can return.
        const gaps = Array.from({ length: 40 }, () => kept.push(new ArrayBuffer(3e3)) && new ArrayBuffer(3e3));
        for (const size of [1e6, 1e4]) try { for (;;) kept.push(new ArrayBuffer(size)); } catch {}
      }`),
    );
    sandbox.start(options, 0);
    const message = { type: 'A', text: 'x'.repeat(30_000) };
    expect(() => sandbox.handle({ kind: 'message', from: 'n2', message }, 1)).toThrow('out of memory');
  });

  it.each([0, null])('rejects NaN that replaces %s in durable state', async (term) => {
    const sandbox = await load(
      define(`durable: () => ({ term: ${term} }), onTimer(node) { node.durable.term = NaN; }`),
    );
    sandbox.start(options, 0);
    expect(() => sandbox.handle(tick, 1)).toThrow('cannot store NaN (in "term")');
  });

  it.each([
    ['a nested value', '({ a: [{ n: 0 }] })', 'node.durable.a[0].n = count'],
    ['a replaced object', '({})', 'node.durable = { a: [{ n: count }] }'],
    ['a getter', '({ get a() { return [{ n: count }]; } })', ''],
    ['toJSON', '({ a: new (class { toJSON() { return [{ n: count }]; } })() })', ''],
  ])('saves durable state only when it changes through %s', async (_, initial, change) => {
    const sandbox = await load(
      `let count = 0; ${define(`durable: () => ${initial}, onTimer(node) { count = node.now(); ${change}; }`)}`,
    );
    sandbox.start(options, 0);
    const saved = [1, 1, 2].map((nowMs) => sandbox.handle(tick, nowMs).durable);
    expect(saved).toEqual(['{"a":[{"n":1}]}', null, '{"a":[{"n":2}]}']);
  });

  it('uses much less fuel for a long log that has not changed', async () => {
    const sandbox = await load(
      define(`durable: () => ({ log: Array.from({ length: 200 }, () => ({ term: 1, command: null })) }),
        onTimer(node) { node.durable.term = node.now(); }`),
    );
    const measure = () => {
      const { fuel } = sandbox.usage;
      sandbox.handle(tick, 1);
      return sandbox.usage.fuel - fuel;
    };
    sandbox.start(options, 0);
    expect(measure()).toBeGreaterThan(3 * measure());
  });

  it('truncates a long log line between two emoji', async () => {
    const sandbox = await load(define("onStart(node) { node.log('a' + '🇰🇷'.repeat(200)); }"));
    expect(sandbox.start(options, 0).actions).toMatchObject([{ text: `a${'🇰🇷'.repeat(124)}` }]);
  });

  it('lets a program declare its own Promise', async () => {
    const sandbox = await load(`const Promise = 'P'; ${define('onStart(node) { node.log(Promise); }')}`);
    expect(sandbox.start(options, 0).actions).toMatchObject([{ text: 'P' }]);
  });

  it('displays sets and maps in volatile state', async () => {
    const sandbox = await load(
      define("volatile: () => ({ votes: new Set(['n1']), next: new Map([['n2', 1]]) })"),
    );
    sandbox.start(options, 0);
    expect(sandbox.inspect().volatile).toEqual({ votes: ['n1'], next: { n2: 1 } });
  });

  it.each([
    ['onStart() {\n\n let 1; }', /Unexpected token/, 3],
    ['onStart(node) {\n node.volatile.votes.push(1); }', /TypeError.*push/, 2],
    ["onStart(node) {\n node.send('n9', { type: 'A' }); }", /id of a node/, 2],
    ['onStart() {\n setTimeout(() => {}); }', /node.setTimer/, 2],
    ['onStart(node) {\n node.term = 1; }', /node.term cannot be set.*node.durable/, 2],
    ['durable: () => ({ seen: new Set() })', /A Set cannot/, null],
    ['durable: () => ({ promised: -Infinity })', /cannot store -Infinity/, null],
    ['volatile: () => { role: 1 }', /must return an object/, null],
    ['onStart(node) { node.durable = undefined; }', /durable must be an object/, null],
    ['async onStart() {}', /cannot be async/, 1],
    ['onMesage() {}', /not a handler/, null],
  ])('explains the mistake in %j', async (fields, message, line) => {
    expect(await getError(define(fields))).toMatchObject({ message: expect.stringMatching(message), line });
  });

  it.each(Object.entries(hostilePrograms))('stops the hostile program %s', async (_, { source, error }) => {
    const { kind, message } = await getError(source);
    expect(`${kind}: ${message}`).toMatch(error);
  });
});

const onStart = (body: string) => define(`onStart(node) { ${body} }`);

async function getLogs(source: string): Promise<string[]> {
  const { actions } = (await load(source)).start(options, 7);
  return actions.flatMap((action) => (action.kind === 'log' ? [action.text] : []));
}

describe('debugging in a sandbox', () => {
  it.each([
    ['exception', 'null.x;'],
    ['time', 'for (;;) {}'],
    ['time', '[].indexOf.call({ length: 2 ** 52 }, 1);'],
    ['memory', 'for (;;) node.volatile = { next: node.volatile };'],
    ['recursion', "JSON.parse('['.repeat(1e6));"],
    ['limit', "node.durable.x = 'x'.repeat(3e5);"],
  ])('keeps only the logs of a handler that fails with %s: %s', async (kind, code) => {
    const error = await getError(onStart(`node.setTimer('a', 1);\n console.log('before'); ${code}`));
    expect(error).toMatchObject({ kind, logs: [{ text: 'before', line: 2 }] });
  });

  it('keeps the last lines that an endless loop logs', async () => {
    const { logs } = await getError(onStart('for (let i = 1; ; i++) console.log(i);'));
    expect([logs.length, logs.at(-1)?.text]).toEqual([50, '1000']);
  });

  it('reports the logs of the top level at each start, or with the error in loading', async () => {
    const sandbox = await load(`console.log('top'); ${define('onTimer() { null.x; }')}`);
    for (const nowMs of [0, 1]) {
      expect(sandbox.start(options, nowMs).actions).toMatchObject([{ text: 'top' }]);
      expect(() => sandbox.handle(tick, nowMs)).toThrow(expect.objectContaining({ logs: [] }));
    }
    expect((await getError("console.log('top'); null.x;")).logs).toMatchObject([{ text: 'top' }]);
  });

  it.each([
    [
      "console.log(new Map([['a', new Set([1])]]), [NaN, undefined, 1n])",
      ['Map { "a" => Set { 1 } } [NaN, undefined, 1n]'],
    ],
    ['const a = new (class Peer {})(); a.self = a; console.log(a)', ['Peer { self: [Circular] }']],
    ["console.error('%s is %d', 'n1', 2, new Error('no'))", ['[error] n1 is 2 Error: no']],
    ['console.log(Array(1e4).fill(1))', [expect.stringMatching(/1, … \d+ more]$/)]],
    ['console.log(JSON.stringify({ votes: new Set([1]) }))', ['{"votes":[1]}']],
    ["console.assert(true, 'a'); console.assert(false, 'b')", ['Assertion failed: b']],
    ['console.table([{ term: 1 }, { term: 2 }])', ['0: { term: 1 }', '1: { term: 2 }']],
    [
      "console.group('a'); console.count(); console.groupEnd(); console.count()",
      ['a', '  default: 1', 'default: 2'],
    ],
    ["console.time(); console.timeEnd(); console.trace('a')", ['default: 0 ms', 'Trace (line 1) a']],
    [
      'console.log(performance.now(), crypto.randomUUID().length, typeof process, 1 instanceof Promise)',
      ['7 36 undefined false'],
    ],
    [
      "/* async function */ const a = { async: 'await it' }; console.log(a.async, `async ()`, /await x/)",
      ['await it async () /await x/'],
    ],
  ])('runs %s', async (code, lines) => {
    expect(await getLogs(onStart(code))).toEqual(lines);
  });

  it('clones collections, cycles and a key named __proto__', async () => {
    const code = `const a = { ['__proto__']: [0], map: new Map([[1, new Set([2])]]) };
      a.self = a;
      const copy = structuredClone(a);
      a.map.get(1).clear();
      a.__proto__.pop();
      console.log(copy);`;
    expect(await getLogs(onStart(code))).toEqual([
      '{ __proto__: [0], map: Map { 1 => Set { 2 } }, self: [Circular] }',
    ]);
  });

  it('displays volatile state that refers to itself and to its node', async () => {
    const sandbox = await load(
      onStart('node.volatile.raft = { node, term: 1n, all: new Set([node.volatile]) };'),
    );
    sandbox.start(options, 0);
    expect(sandbox.inspect().volatile).toEqual({ raft: { node: '[node]', term: '1n', all: ['[Circular]'] } });
  });

  it.each([
    ['Promise.resolve().then(() => {});', /Promise.resolve is not available.*cannot be async/],
    ['new Promise(() => misspelt);', /new Promise is not available/],
    ['async function answer() { await 1; } answer();', /cannot be async/],
    ['const answer = async () => misspelt; answer();', /cannot be async/],
    ['async\tfunction answer() {} answer();', /cannot be async/],
    ['async /* later */ function answer() {} answer();', /cannot be async/],
    ['class A { async #answer() {} }', /cannot be async/],
    ['await node.now();', /cannot be async/],
    ['clearTimeout(1);', /'clearTimeout'.*node.clearTimer/],
    ['localStorage.term = 1;', /'localStorage'.*node.durable/],
    ['new Date();', /new Date.*node.now/],
    ["performance.mark('a');", /performance.mark is not available/],
    ["require('lodash');", /'lodash' cannot be imported/],
    ["require('quorate').sleep(1);", /quorate.sleep is not available/],
    ['structuredClone({ f() {} });', /cannot copy a function/],
    ["'한😀'; if (node)node.peers[0].push(node.now());", /: node.peers\[0].push is not a function/],
    ['node.log(node.now().foo());', /: node.now\(\).foo is not a function/],
    ['node.peers.map(node.nothing);', /the argument of node.peers.map is not a function/],
    ['for (const x of node.volatile);', /Object.keys/],
  ])('names the mistake in %s', async (code, message) => {
    expect(await getError(onStart(`\n${code}`))).toMatchObject({
      message: expect.stringMatching(message),
      line: 2,
    });
  });

  it('fails a handler that leaves a promise job pending', async () => {
    const { message } = await getError(onStart("eval('(async () => { await 1; })()');"));
    expect(message).toContain('cannot be async');
  });
});

it('names a Markdown fence, unless it is in a comment', () => {
  const fenced = '```js\r\nexport default {};\r\n```\r\n';
  for (const source of [fenced, `My solution:\n${fenced}`])
    expect(() => compileProgram(source)).toThrow(/Markdown/);
  expect(() => compileProgram(`/*\n${fenced}*/`)).not.toThrow();
});

it('names an unexpected control character by its code point', () => {
  expect(() => compileProgram('export default {};\n\x1a')).toThrow("Unexpected character 'U+001A'");
});

it.each(['namespace Kind', 'export namespace Kind.Inner', 'module Kind'])(
  'refuses a value of a %s by name',
  async (head) => {
    const error = await getError(
      `\n${head} { export const ping = 'Ping'; }\n${onStart('node.log(Kind.ping);')}`,
    );
    expect(error).toMatchObject({ message: expect.stringMatching(/namespace Kind.*only types/), line: 2 });
  },
);

it.each([
  "namespace Kind { export type Ping = string; }\nconst a: Kind.Ping = { Kind: 'Kind.Ping' }.Kind; // Kind.Ping",
  '/* namespace Kind { */ const Kind = {};',
])('compiles a file that uses no value of a namespace: %j', (source) => {
  expect(() => compileProgram(source)).not.toThrow();
});

it('keeps the numbers that JSON lacks in a state, for the replay and for invariants', async () => {
  const sandbox = await load(
    define(`volatile: () => ({ term: NaN, due: new Map([['n2', Infinity]]), all: [-Infinity, null, 'NaN'] }),
      invariants: { hasTerm: ([{ volatile }]) => !Number.isNaN(volatile.term) }`),
  );
  sandbox.start(options, 0);
  const state = sandbox.inspect();
  expect(state.volatile).toEqual({ term: NaN, due: { n2: Infinity }, all: [-Infinity, null, 'NaN'] });
  expect(sandbox.findViolatedInvariant([{ ...state, id: 'n1' }])).toBe('hasTerm');
});
