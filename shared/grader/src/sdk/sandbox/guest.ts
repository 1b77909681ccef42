import { numberPrefix } from '../state-json.js';
import { programLimits } from '../step.js';
import { asyncAdvice } from './advice.js';
import { createConsoleSource, formatLogSource, structuredCloneSource } from './guest-globals.js';

/** The name of the user's file in stack traces. */
export const programFileName = 'protocol.js';

/**
 * The implementation of `api.ts` that runs inside QuickJS. Its `dispatch` function takes a command and
 * returns a result, both as JSON. It is a string so that every build runs exactly the same code.
 *
 * A program can tamper with this code through shared prototypes. The checks here only improve error messages,
 * and `Sandbox` validates every result again.
 */
export const guestSource = String.raw`(() => {
  'use strict';
  const limits = ${JSON.stringify(programLimits)};
  const { parse, stringify } = JSON;
  const formatLog = ${formatLogSource};
  const functionNames = ['durable', 'volatile', 'onStart', 'onMessage', 'onTimer', 'onRequest', 'display'];
  const { callSignatures } = globalThis;
  delete globalThis.callSignatures;
  const exported = {};
  let protocol, node, saved, seed;
  // Holds node.durable for the host's ChangeDetector.
  const watched = [null];
  let nowMs = 0;
  let recordsLines = true;
  // The most recent log actions of the current handler, or of the file's top level.
  let logs = [];
  let skippedLogs = 0;
  let actions = null;
  let isInspecting = false;

  const fail = (message) => { throw new TypeError(message); };
  const requireHandler = (what) => actions ?? fail(what + ' is available only inside a handler.');
  const isName = (name) => typeof name === 'string' && name.length <= limits.nameLength;
  const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);

  // JSON would silently turn these into {}.
  for (const [type, convert] of [[Set, Array.from], [Map, Object.fromEntries]])
    Object.defineProperty(type.prototype, 'toJSON', {
      value() {
        if (isInspecting) return convert(this);
        fail('A ' + type.name + ' cannot be sent or kept in node.durable. Use an array or a plain object.');
      },
    });

  function stringifyCollections(value, replacer, space) {
    const wasInspecting = isInspecting;
    isInspecting = true;
    try {
      return stringify(value, replacer, space);
    } finally {
      isInspecting = wasInspecting;
    }
  }

  const numberPrefix = ${JSON.stringify(numberPrefix)};
  const markNumber = (_, value) => (typeof value === 'number' && !Number.isFinite(value) ? numberPrefix + value : value);
  const restoreNumber = (_, value) =>
    typeof value === 'string' && value.startsWith(numberPrefix) ? Number(value.slice(numberPrefix.length)) : value;

  // Returns a replacer for what JSON cannot represent, such as an object that refers back to its node.
  function createLenientReplacer() {
    const parents = [];
    return function (key, value) {
      if (typeof value === 'bigint') return value + 'n';
      if (typeof value !== 'object' || value === null) return markNumber(key, value);
      if (value === node) return '[node]';
      while (parents.length > 0 && parents.at(-1).value !== this) parents.pop();
      const original = this[key];
      if (parents.some((parent) => parent.original === original)) return '[Circular]';
      parents.push({ value, original });
      return value;
    };
  }

  function inspect(value, mayContainNonFinite, replacer) {
    try {
      const json = stringifyCollections(value, replacer) ?? 'null';
      // A replacer is slow, so it runs only if a number may have become null.
      return (mayContainNonFinite && json.includes('null') && stringifyCollections(value, markNumber)) || json;
    } catch (error) {
      return replacer ? stringify(String(error)) : inspect(value, false, createLenientReplacer());
    }
  }

  const listCallers = () => Array.from(new Error().stack.matchAll(/${programFileName}:(\d+)/g), (match) => match[1]);

  function encodeAction(kind, fields) {
    const lines = recordsLines && listCallers();
    const caller = lines && lines.find((line) => line !== lines[0]);
    const position = lines && lines[0] ? ',"line":' + lines[0] + (caller ? ',"callerLine":' + caller : '') : '';
    return '{"kind":"' + kind + '",' + fields + position + '}';
  }

  function act(kind, fields) {
    if ((actions ?? requireHandler('node.' + kind)).length + skippedLogs >= limits.actionsPerHandler)
      fail('One handler may send, output and set timers at most ' + limits.actionsPerHandler + ' times.');
    actions.push(encodeAction(kind, fields));
  }

  function encode(value, what) {
    if (!isName(value?.type)) fail(what + " must be an object with a type, such as { type: 'Ping' }.");
    return stringify(value);
  }

  function encodeTimer(name) {
    if (!isName(name)) fail("A timer's name must be a string of at most " + limits.nameLength + ' characters.');
    return '"name":' + stringify(name);
  }

  // A Weyl sequence, mixed by the MurmurHash3 finaliser.
  function nextFraction() {
    requireHandler('A random number');
    seed = (seed + 0x9e3779b9) | 0;
    let bits = Math.imul(seed ^ (seed >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
  }

  function now() {
    requireHandler('The time');
    return nowMs;
  }

  function addLog(prefix, values) {
    if (actions !== null && actions.length + skippedLogs >= limits.actionsPerHandler)
      fail('One handler may log and send at most ' + limits.actionsPerHandler + ' times. Look for an endless loop.');
    if (!recordsLines) {
      skippedLogs += 1;
      return;
    }
    const text = (prefix + formatLog(values)).slice(0, limits.logLength + 2);
    const action = encodeAction('log', '"text":' + stringify(text));
    if (logs.push(action) > limits.keptLogs) logs.shift();
    actions?.push(action);
  }

  const console = (${createConsoleSource})(addLog, () => nowMs, listCallers);
  const { log } = console;

  const createNode = (id, peers) => Object.seal({
    // Only an assignment to an unknown property reaches the prototype. QuickJS would report "object is not extensible".
    __proto__: new Proxy({}, {
      set: (_, name) => fail('node.' + String(name) + ' cannot be set. Keep state in node.durable or node.volatile.'),
    }),
    get id() { return id; },
    get peers() { return peers.slice(); },
    durable: null,
    volatile: null,
    now,
    log,
    send(to, message) {
      if (to !== id && !peers.includes(to))
        fail('node.send(to, message) needs the id of a node, but got ' + (to && inspect(to)) + '.');
      act('send', '"to":"' + to + '","message":' + encode(message, 'A message'));
    },
    broadcast(message) {
      const json = encode(message, 'A message');
      for (const to of peers) act('send', '"to":"' + to + '","message":' + json);
    },
    setTimer(name, delayMs) {
      if (!Number.isFinite(delayMs)) fail('node.setTimer(name, delayMs) needs a number of milliseconds.');
      act('setTimer', encodeTimer(name) + ',"delayMs":' + Math.max(1, Math.round(delayMs)));
    },
    clearTimer: (name) => act('clearTimer', encodeTimer(name)),
    random(min, max) {
      if (min === undefined) return nextFraction();
      if (!(min <= max)) fail('node.random(min, max) needs two numbers, the smaller one first.');
      return min + Math.floor(nextFraction() * (max - min + 1));
    },
    reply(requestId, result) {
      if (!isName(requestId)) fail('node.reply(requestId, result) needs the id of a request: request.id.');
      act('reply', '"requestId":' + stringify(requestId) + ',"result":' + (stringify(result) ?? 'null'));
    },
    sign: (message) => parse(callSignatures('sign', encode(message, 'A message'))),
    verify: (message) => parse(callSignatures('verify', stringify(message) ?? 'null')),
    digest: (value) => parse(callSignatures('digest', stringify(value) ?? fail('node.digest(value) needs a JSON value.'))),
    output: (output) => act('output', '"output":' + encode(output, 'An output')),
  });

  function createState(name) {
    const state = protocol[name] ? protocol[name]() : {};
    if (!isObject(state)) fail(name + ' must return an object. Write ' + name + ': () => ({ ... }).');
    return state;
  }

  function rejectNonFinite(key, value) {
    if (typeof value !== 'number' || Number.isFinite(value)) return value;
    fail('node.durable cannot store ' + value + ' (in "' + key + '"). Use a finite number or null.');
  }

  function callHandler(input) {
    switch (input.kind) {
      case 'start':
        node.durable = saved === null ? createState('durable') : parse(saved);
        node.volatile = createState('volatile');
        return protocol.onStart?.(node);
      case 'message': return protocol.onMessage?.(node, input.from, input.message);
      case 'timer': return protocol.onTimer?.(node, input.name);
      case 'request': return protocol.onRequest?.(node, input.request);
    }
  }

  const commands = {
    describe() {
      protocol = exported.default;
      if (!isObject(protocol)) fail('The file must contain: export default defineProtocol({ ... }).');
      for (const name of functionNames)
        if (name in protocol && typeof protocol[name] !== 'function') fail(name + ' must be a function.');
      for (const name of Object.keys(protocol))
        if (/^on[A-Z]/.test(name) && !functionNames.includes(name))
          fail(name + ' is not a handler. The handlers are onStart, onMessage, onTimer and onRequest.');
      const name = String(protocol.name ?? 'protocol').slice(0, limits.nameLength + 2);
      return stringify({ name, hasInvariants: Object.keys(protocol.invariants ?? {}).length > 0 });
    },
    handle(input, timeMs, start) {
      if (start) {
        ({ durable: saved, seed, recordsLines } = start);
        node = createNode(start.id, start.peers);
      }
      nowMs = timeMs;
      // Each start stands for a new process, which would run the file's top level again.
      if (logs.length > 0 && !(start && recordsLines)) logs = [];
      actions = start ? logs.slice() : [];
      skippedLogs = 0;
      callHandler(input);
      if (!isObject(node.durable)) fail('node.durable must be an object.');
      watched[0] = node.durable;
      const result = '[' + actions + ']';
      actions = null;
      return result;
    },
    save(mayContainNonFinite) {
      const json = stringify(node.durable);
      // JSON writes NaN and Infinity as null.
      if (mayContainNonFinite && json.includes('null')) stringify(node.durable, rejectNonFinite);
      return json;
    },
    setRecordsLines: (value) => stringify((recordsLines = value)),
    readLogs: () => '[' + logs.join() + ']',
    display: () => inspect(protocol.display?.(node) ?? {}),
    inspect(name) {
      const json = inspect(node[name], name === 'volatile');
      return json.length > limits.durableLength ? '"(too large to display)"' : json;
    },
    checkInvariants(states) {
      const nodes = typeof states === 'string' ? parse(states, restoreNumber) : states;
      return stringify(Object.keys(protocol.invariants).find((name) => protocol.invariants[name](nodes) === false) ?? null);
    },
  };

  const defineProtocol = (definition) => definition;
  const refuse = (name, advice) => function () { fail(name + ' is not available in the sandbox. ' + advice); };
  // Gives each unknown method of an object an error that names it.
  const refuseOthers = (name, advice, object) => Object.setPrototypeOf(object, new Proxy(Object.getPrototypeOf(object), {
    get: (inherited, key) =>
      typeof key === 'symbol' || key in inherited || key === '__esModule' ? inherited[key] : refuse(name + '.' + key, advice),
  }));
  const refuseClass = (name, advice, statics) => refuseOthers(name, advice, Object.assign(refuse('new ' + name, advice), statics));
  const quorate = refuseOthers('quorate', 'Import only defineProtocol, and use the methods of node.', { defineProtocol });
  const randomUUID = () => 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () => Math.floor(16 * nextFraction()).toString(16));
  JSON.stringify = stringifyCollections;
  Math.random = nextFraction;
  // QuickJS grows this buffer without allocating, which lets a program read and write the rest of the memory.
  delete globalThis.SharedArrayBuffer;
  Object.assign(globalThis, {
    defineProtocol,
    exports: exported,
    require: (name) =>
      name === 'quorate' ? quorate : fail("'" + name + "' cannot be imported. A protocol is one file, and can import only 'quorate'."),
    console,
    structuredClone: ${structuredCloneSource},
    performance: refuseOthers('performance', 'Use node.now().', { now, timeOrigin: 0 }),
    crypto: refuseOthers('crypto', 'Use node.random(min, max).', { randomUUID }),
    // The engine's own Date depends on the computer's time zone.
    Date: refuseClass('Date', 'Use node.now().', { now }),
    Promise: refuseClass('Promise', ${JSON.stringify(asyncAdvice)}),
  });

  function dispatch(json) {
    const command = parse(json);
    return commands[command[0]](command[1], command[2], command[3]);
  }

  // The host frees the reserve after a failure, so that it can read the logs even if the memory is full.
  return { reserve: new ArrayBuffer(32 * 1024), dispatch, watched };
})()`;
