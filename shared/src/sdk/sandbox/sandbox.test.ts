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
    const guide = readFileSync(new URL('../../../../docs/sdk.md', import.meta.url), 'utf8');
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
    ['async onStart() {}', /cannot be async/, null],
    ['onMesage() {}', /not a handler/, null],
  ])('explains the mistake in %j', async (fields, message, line) => {
    expect(await getError(define(fields))).toMatchObject({ message: expect.stringMatching(message), line });
  });

  it.each(Object.entries(hostilePrograms))('stops the hostile program %s', async (_, { source, error }) => {
    const { kind, message } = await getError(source);
    expect(`${kind}: ${message}`).toMatch(error);
  });
});
