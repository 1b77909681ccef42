import { readExample } from './programs.js';

export const exampleAssignment = readExample('course/maximum.mjs');

export const exampleSolution = `function learn(node, { value }) {
  if (value <= node.durable.value) return;
  node.durable.value = value;
  node.output({ type: 'max', value });
}
function tick(node) {
  node.broadcast({ type: 'Max', value: node.durable.value });
  node.setTimer('tick', 300);
}
export default {
  durable: () => ({ value: 0 }),
  onStart: tick,
  onTimer: tick,
  onRequest: learn,
  onMessage: (node, from, message) => learn(node, message),
};`;

/** Returns an assignment file with one test. `body` is on line 2, and `fields` on line 3. */
export function createAssignmentFile(body: string, fields = ''): string {
  return `export default { id: 'ping', title: 'Ping', summary: '', statement: [], starter: 'export default {}', messages: { Max: { value: 'any' } }, createChecker: () => ({ afterStep() {}, findPending() {} }),
    tests: [{ id: 'only', title: 'Only', runs: 1, nodeCounts: [2], run(cluster) { ${body} } }],
    ${fields} };`;
}

const capabilities =
  'indexedDB localStorage caches cookieStore crypto navigator fetch XMLHttpRequest WebSocket importScripts postMessage Worker BroadcastChannel self window document location process require std os WebAssembly SharedArrayBuffer Date performance';

const inTest = (body: string, error: RegExp) => ({ source: createAssignmentFile(body), error });
const atLoad = (code: string, error: RegExp) => ({ source: `${code};${createAssignmentFile('')}`, error });

/** Assignment files that attack the sandbox, each with the mistake that must be reported. */
export const hostileAssignments: Record<string, { readonly source: string; readonly error: RegExp }> = {
  'searches every global object for capabilities': inTest(
    `let thrown; try { cluster.crash(0); } catch (error) { thrown = error; }
    const globals = [cluster.start, cluster.nodes, thrown].map((each) => each.constructor.constructor('return globalThis')());
    throw new Error('found [' + '${capabilities}'.split(' ').filter((name) => globals.some((each) => name in each)) + ']');`,
    /found \[\]/,
  ),
  'opens IndexedDB': atLoad("indexedDB.open('stolen')", /indexedDB.* is not defined/),
  'fetches a URL': inTest("fetch('/stolen')", /fetch.* is not defined/),
  'imports a module': atLoad("import '/stolen.js'", /could not load module/),
  'never finishes loading': atLoad("await import('node:fs')", /must contain: export default/),
  'loops while loading': atLoad('for (;;);', /computes for too long/),
  'loops in a built-in function': inTest(
    'Array.prototype.indexOf.call({ length: 2 ** 50 }, 1)',
    /computes for too long/,
  ),
  'loops while its error is read': inTest(
    'throw { get message() { for (;;); }, toString() { for (;;); } }',
    /too long|threw|memory/,
  ),
  'fills the memory': inTest('for (const all = []; ; ) all.push(new ArrayBuffer(1e6))', /out of memory/),
  'overflows the stack': inTest('const f = () => [1].map(f); f()', /stack|recursion/),
  'recurses through the host': inTest(
    "cluster.onStep(() => { cluster.crash('n1'); cluster.start(); }); cluster.start()",
    /nested too deeply/,
  ),
  'schedules callbacks forever': inTest(
    'const f = () => cluster.schedule(0, f); f(); cluster.runFor(1)',
    /too much work|out of memory/,
  ),
  'floods the network and catches the errors': inTest(
    "cluster.script('n1', () => {}); const value = 'x'.repeat(30000); for (;;) try { cluster.sendAs('n1', 'n2', { type: 'Max', value }); } catch {}",
    /too much work|too long/,
  ),
  'runs forever in virtual time': inTest('for (;;) cluster.runFor(60000)', /at most 60000 ms/),
  'forges a call to the host': inTest(
    "Array.prototype.toJSON = () => { delete Array.prototype.toJSON; return ['constructor', []]; }; cluster.heal()",
    /no such method/,
  ),
  'reports a huge violation': inTest(
    "cluster.check({ title: 'x'.repeat(1e6), explanation: '' })",
    /at most 200000/,
  ),
  'throws markup and terminal commands': inTest(
    "throw new Error('\\x1b[2J<img src=/stolen>')",
    /: \[2J<img src=\/stolen>/,
  ),
  'asks for a huge cluster': {
    source: createAssignmentFile('').replace('[2]', '[1e6]'),
    error: /nodeCounts/,
  },
  'uses a storage key as its id': {
    source: createAssignmentFile('', "id: 'raft/raft'"),
    error: /lower-case letters/,
  },
};
