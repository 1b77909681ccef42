/** A program that attacks its sandbox, and a pattern for the `kind: message` of the error that must stop it. */
export type HostileProgram = { readonly source: string; readonly error: RegExp };

function onStart(body: string, error: RegExp): HostileProgram {
  return { source: `export default defineProtocol({ onStart(node) { ${body} } });`, error };
}

/** Returns a program that tampers with the sandbox so that `json` is reported as its list of actions. */
function forgeActions(json: string, error: RegExp): HostileProgram {
  return onStart(`Array.prototype.toString = () => ${JSON.stringify(json)};`, error);
}

/** Each of these programs fails while it loads or in `onStart`, under any assignment. */
export const hostilePrograms: Readonly<Record<string, HostileProgram>> = {
  'endless-loop': onStart('while (true) {}', /^time/),
  'endless-loop-at-load': { source: 'for (;;) {}', error: /^time/ },
  'endless-loop-that-catches': onStart(
    'for (;;) try { for (;;) {} } catch {} finally { continue; }',
    /^time/,
  ),
  'endless-native-call': onStart('Array.prototype.indexOf.call({ length: 2 ** 52 }, 1);', /^time/),
  'endless-copying': onStart('const bytes = new Uint8Array(4e6); for (;;) bytes.copyWithin(0, 1);', /^time/),
  'endless-getter-in-error': onStart('throw { get message() { for (;;) {} } };', /^(time|exception)/),
  'endless-serialisation': onStart('node.durable.x = { toJSON() { for (;;) {} } };', /^time/),
  'backtracking-pattern': onStart("/(a+)+$/.test('a'.repeat(99) + '!');", /^time/),
  'buffer-bomb': onStart('const all = []; for (;;) all.push(new ArrayBuffer(1e6));', /^memory/),
  'string-bomb': onStart("const all = []; for (;;) all.push('x'.repeat(1e6));", /^memory/),
  'object-bomb': onStart('for (;;) node.volatile = { next: node.volatile };', /^memory/),
  'promise-bomb': onStart(
    "const promise = eval('(async () => {})()'); for (;;) promise.then(() => {});",
    /^(memory|time)/,
  ),
  'enum-bomb': { source: `enum ${'A'.repeat(2_000)} { ${'a,'.repeat(200)} }`, error: /^limit.*compiled/ },
  'out-of-bounds-write': onStart(
    'const buffer = new SharedArrayBuffer(1, { maxByteLength: 5e6 }); buffer.grow(5e6); new Uint8Array(buffer)[4e6] = 1;',
    /'SharedArrayBuffer' is not defined/,
  ),
  recursion: onStart('const f = () => 1 + f(); f();', /^recursion/),
  'native-recursion': onStart("JSON.parse('['.repeat(1e6));", /^recursion/),
  'parser-recursion': onStart("eval('('.repeat(1e5));", /^recursion/),
  'message-flood': onStart("for (;;) node.send(node.id, { type: 'Ping' });", /at most 1000/),
  'log-flood': onStart("for (;;) console.log('x');", /at most 1000/),
  'timer-flood': onStart("for (let i = 0; i < 999; i++) node.setTimer('t' + i, 1);", /^limit.*timers/),
  'huge-message': onStart("node.send(node.id, { type: 'Ping', id: 'x'.repeat(1e5) });", /^limit/),
  'deep-message': onStart(
    "node.send(node.id, { type: 'Ping', id: JSON.parse('['.repeat(99) + ']'.repeat(99)) });",
    /^limit/,
  ),
  'huge-disk': onStart("node.durable.x = 'x'.repeat(3e5);", /^limit.*durable/),
  network: onStart("fetch('/config.json');", /'fetch' is not defined/),
  storage: onStart("indexedDB.open('quorate');", /'indexedDB' is not defined/),
  page: onStart('postMessage(document.cookie);', /'postMessage' is not defined/),
  'file-system': onStart("require('node:fs');", /only 'quorate'/),
  'constructor-escape': onStart(
    "node.send.constructor('return process')().exit(0);",
    /'process' is not defined/,
  ),
  impersonation: onStart("node.id = 'n2';", /^exception/),
  'forged-receiver': forgeActions('{"kind":"send","to":"__proto__","message":{"type":"Ping"}}', /no node/),
  'forged-timer': forgeActions('{"kind":"setTimer","name":"election","delayMs":-1}', /^limit/),
  'forged-result': forgeActions('}', /^exception/),
};
