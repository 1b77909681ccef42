/* Parts of the web platform that QuickJS lacks. Like `guest.ts`, which includes them, they run inside the sandbox. */
import { programLimits } from '../step.js';

/** Evaluates to a function that writes the arguments of `console.log` on one line, much as Node.js does. */
export const formatLogSource = `(() => {
  const { Map, Set, Error } = globalThis;
  const { stringify } = JSON;
  const maxDepth = 6;
  // The number of characters that still fit on the line. It bounds the work for a large value.
  let remaining;

  function count(text) {
    remaining -= text.length + 2;
    return text;
  }

  function list(items, size, writeItem) {
    const parts = [];
    for (const item of items) {
      if (remaining < 60) break;
      parts.push(writeItem(item));
    }
    if (parts.length < size) parts.push('… ' + (size - parts.length) + ' more');
    return parts.join(', ');
  }

  function write(value, parents) {
    if (typeof value === 'string') return count(stringify(value));
    if (typeof value === 'bigint') return count(value + 'n');
    if (typeof value === 'function') return count('[Function ' + (value.name || '(anonymous)') + ']');
    if (typeof value !== 'object' || value === null || value instanceof Error || value instanceof RegExp)
      return count(String(value));
    if (parents.includes(value)) return count('[Circular]');
    if (parents.length >= maxDepth) return count('…');
    remaining -= 4;
    const path = [...parents, value];
    const writeChild = (child) => write(child, path);
    const enclose = (text) => (text === '' ? '{}' : '{ ' + text + ' }');
    if (Array.isArray(value)) return '[' + list(value, value.length, writeChild) + ']';
    if (value instanceof Set) return 'Set ' + enclose(list(value, value.size, writeChild));
    if (value instanceof Map)
      return 'Map ' + enclose(list(value, value.size, (entry) => entry.map(writeChild).join(' => ')));
    const name = value[Symbol.toStringTag] ?? Object.getPrototypeOf(value)?.constructor?.name;
    const keys = Object.keys(value);
    const fields = list(keys, keys.length, (key) => count(key || '""') + ': ' + writeChild(value[key]));
    return (name && name !== 'Object' ? name + ' ' : '') + enclose(fields);
  }

  function writeArgument(value) {
    try {
      return typeof value === 'string' ? count(value) : write(value, []);
    } catch (error) {
      return '[' + String(error) + ']';
    }
  }

  const conversions = { d: Number, i: parseInt, f: parseFloat, c: () => '' };
  return (values) => {
    remaining = ${programLimits.logLength};
    if (values.length > 1 && typeof values[0] === 'string')
      values[0] = values[0].replace(/%([sdifoOjc%])/g, (match, letter) => {
        if (letter === '%') return '%';
        if (values.length === 1) return match;
        const [value] = values.splice(1, 1);
        return writeArgument(letter in conversions && Object(value) !== value ? conversions[letter](value) : value);
      });
    return values.map(writeArgument).join(' ');
  };
})()`;

/** Evaluates to a function that creates a console (WHATWG Console Standard). Its timers use the node's clock. */
export const createConsoleSource = `(addLog, now, listCallers) => {
  const maxTableRows = 30;
  const counts = new Map();
  const startTimes = new Map();
  let indent = '';
  const log = (...values) => addLog(indent, values);
  const logWith = (prefix) => (...values) => addLog(indent + prefix, values);
  const doNothing = () => {};

  function group(...values) {
    if (values.length > 0) log(...values);
    if (indent.length < 16) indent += '  ';
  }

  function timeLog(label = 'default', ...values) {
    log(label + ':', startTimes.has(label) ? now() - startTimes.get(label) + ' ms' : 'no such timer', ...values);
  }

  function table(data, columns) {
    if (Object(data) !== data) return log(data);
    const rows = data instanceof Map ? [...data] : Object.entries(data instanceof Set ? [...data] : data);
    if (rows.length === 0) return log(data);
    for (const [key, row] of rows.slice(0, maxTableRows))
      log('%s:', key, columns ? Object.fromEntries(columns.map((name) => [name, row?.[name]])) : row);
    if (rows.length > maxTableRows) log('…', rows.length - maxTableRows, 'more');
  }

  return {
    log, info: log, debug: log, dirxml: log,
    dir: (value) => log(value),
    warn: logWith('[warn] '),
    error: logWith('[error] '),
    assert(condition, ...values) {
      if (!condition) addLog(indent + (values.length > 0 ? 'Assertion failed: ' : 'Assertion failed'), values);
    },
    trace: (...values) => addLog(indent + 'Trace (line ' + listCallers().join(' < ') + ') ', values),
    table,
    count(label = 'default') {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log(label + ':', counts.get(label));
    },
    countReset(label = 'default') { counts.delete(label); },
    group, groupCollapsed: group,
    groupEnd() { indent = indent.slice(2); },
    time(label = 'default') { startTimes.set(label, now()); },
    timeLog,
    timeEnd(label = 'default') {
      timeLog(label);
      startTimes.delete(label);
    },
    clear: doNothing, profile: doNothing, profileEnd: doNothing, timeStamp: doNothing,
  };
}`;

/** Evaluates to `structuredClone`. As in a browser, an instance of a class becomes a plain object. */
export const structuredCloneSource = `(() => {
  const { Map, Set, Error } = globalThis;

  function refuse(what) {
    throw Object.assign(new Error('structuredClone cannot copy a ' + what + '.'), { name: 'DataCloneError' });
  }

  function copyShallow(value) {
    if (Array.isArray(value)) return value.slice();
    if (value.constructor === Object) return { ...value };
    if (value instanceof Map) return new Map();
    if (value instanceof Set) return new Set();
    if (value instanceof RegExp) return new RegExp(value);
    if (value instanceof Error) return Object.assign(new Error(value.message), { name: value.name });
    if (value instanceof ArrayBuffer || value.BYTES_PER_ELEMENT) return value.slice();
    return Symbol.toStringTag in value ? refuse(value[Symbol.toStringTag]) : { ...value };
  }

  function clone(value, copies) {
    if (typeof value === 'function' || typeof value === 'symbol') refuse(typeof value);
    if (typeof value !== 'object' || value === null) return value;
    if (copies.has(value)) return copies.get(value);
    const copy = copyShallow(value);
    copies.set(value, copy);
    if (copy instanceof Map) for (const [key, item] of value) copy.set(clone(key, copies), clone(item, copies));
    else if (copy instanceof Set) for (const item of value) copy.add(clone(item, copies));
    else for (const key in copy) copy[key] = clone(copy[key], copies);
    return copy;
  }

  return (value) => clone(value, new Map());
})()`;
