/**
 * The code that runs beside an assignment file inside QuickJS. It evaluates to a function that takes the only host
 * function and the names of the cluster's methods, and returns the entry point for `AssignmentSandbox`.
 *
 * A function cannot leave the sandbox, so it is replaced by its index in a table. The file can tamper with this code
 * through shared prototypes, so the host validates everything that it receives.
 */
export const guestSource = `(callHost, methodNames) => {
  'use strict';
  const { parse, stringify } = JSON;
  const functions = [];
  const fail = (message) => { throw new TypeError(message); };
  const register = (holder, value) =>
    typeof value === 'function'
      ? { callback: functions.push(value.bind(holder)) - 1, line: value.lineNumber ?? null }
      : value;
  const encode = (value) => stringify(value ?? null, function (_, part) { return register(this, part); });

  const methods = {};
  for (const name of parse(methodNames))
    methods[name] = (...args) => {
      const { value, error } = parse(callHost(encode([name, args])));
      return error === undefined ? value : fail('cluster.' + name + ': ' + error);
    };
  for (const name of ['nodes', 'running', 'nowMs']) Object.defineProperty(methods, name, { get: methods[name] });
  const cluster = new Proxy(methods, {
    get: (_, name) => (name in methods ? methods[name] : fail('There is no cluster.' + String(name) + '.')),
    set: (_, name) => fail('cluster.' + String(name) + ' cannot be set.'),
  });

  function listMethods(object) {
    if (typeof object !== 'object' || object === null) return object;
    const names = ['afterStep', 'findPending', 'afterRun'];
    return Object.fromEntries(names.map((name) => [name, register(object, object[name])]));
  }

  Math.random = () => fail('Runs must be repeatable. Use cluster.random(min, max).');
  // QuickJS grows this buffer without allocating, which lets a program read and write the rest of the memory.
  delete globalThis.SharedArrayBuffer;
  delete globalThis.Date;

  return (module, json) => {
    const [kind, index, args] = parse(json);
    if (kind === 'definition')
      return typeof module.default === 'object'
        ? encode(module.default)
        : fail('The file must contain: export default { id, title, ... }.');
    const result = kind === 'test' ? functions[index](cluster) : functions[index](...args);
    if (result instanceof Promise) fail('A function of an assignment cannot be async.');
    if (kind === 'checker') return encode(listMethods(result));
    if (kind === 'predicate') return result ? 'true' : 'false';
    return kind === 'value' && result ? encode(result) : 'null';
  };
}`;
