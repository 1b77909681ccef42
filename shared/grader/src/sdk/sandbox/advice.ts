/** What to do instead of using `async`, `await` or a promise. */
export const asyncAdvice =
  'A handler cannot be async, and neither can a function that it calls. To wait, call node.setTimer and return, and continue in onTimer or onMessage.';

/** Globals of browsers and Node.js that the sandbox lacks. They stay undefined, so `typeof` can test for them. */
const missingGlobals = [
  [
    'setTimeout setInterval setImmediate requestAnimationFrame requestIdleCallback queueMicrotask',
    'Use node.setTimer(name, delayMs) and onTimer.',
  ],
  ['clearTimeout clearInterval clearImmediate AbortController', 'Use node.clearTimer(name).'],
  [
    'fetch XMLHttpRequest WebSocket RTCPeerConnection postMessage BroadcastChannel MessageChannel Worker',
    'Use node.send(to, message) and onMessage.',
  ],
  ['localStorage sessionStorage indexedDB', 'Keep what must survive a crash in node.durable.'],
  ['window global', 'Use globalThis, or keep state in node.volatile.'],
  [
    'document alert prompt print process navigator Deno Bun',
    'Use console.log to print, and node for everything else.',
  ],
  ['module', 'Write: export default defineProtocol({ ... }).'],
  ['assert', 'Use console.assert, or throw an Error.'],
  ['Buffer TextEncoder TextDecoder atob btoa Blob URL URLSearchParams', 'Use strings and JSON.stringify.'],
  ['EventTarget EventEmitter CustomEvent', 'Call your functions directly.'],
  ['Intl', 'Use the methods of String and Number.'],
  ['SharedArrayBuffer Atomics', 'Handlers run one at a time, so they need no locks.'],
] as const;

/** The code before a call's parenthesis, such as `node.volatile.votes[term].push`. */
const callee = /(?:[\p{ID_Continue}$#]|\??\.|\[[^[\]]*\]|\([^()]*\)(?=\??[.[]))+$/u;
const maxCalleeLength = 100;

/**
 * Adds what an error message of QuickJS leaves out. `codeBefore` is the script's line up to the error's column,
 * and `stack` is the error's stack trace.
 */
export function explainError(message: string, codeBefore: string, stack: string): string {
  if (message === 'not a function') {
    const name = callee.exec(codeBefore.trimEnd().slice(-maxCalleeLength))?.[0].replace(/^\.+|\?\.$/g, '');
    if (!name) return message;
    const isInBuiltIn = /^.{0,100}\(native\)/.test(stack);
    return isInBuiltIn ? `the argument of ${name} is not a function` : `${name} is not a function`;
  }
  if (message === 'value is not iterable')
    return `${message}. To loop over a plain object, use Object.keys, Object.values or Object.entries.`;
  const name = /^'(\w+)' is not defined$/.exec(message)?.[1] ?? '';
  const advice = missingGlobals.find(([names]) => names.split(' ').includes(name))?.[1];
  return advice === undefined ? message : `${message} in the sandbox. ${advice}`;
}
