import { type Command, CommandError } from '@quorate/protocols/commands';
import { parseCommand } from '@quorate/runtime/store';
import {
  parseDurationToken,
  parseIntegerToken,
  parseJsonToken,
  parseMessageKinds,
  parseMessageSelector,
  parseNameToken,
  parseNodeSelector,
  parsePathOrRootToken,
  parsePathToken,
  parseScriptCondition,
} from './parse-parts.js';
import {
  type BasicScriptStep,
  defaultRunUntilTimeoutMs,
  maxScriptNodes,
  type NodeSelector,
  type ScriptStep,
} from './steps.js';
import { TokenReader } from './tokenizer.js';

type Reader = (words: TokenReader) => BasicScriptStep;

/** The parser for each command, by its first word. */
const readers: ReadonlyMap<string, Reader> = new Map<string, Reader>([
  ['cluster', takeCluster],
  ['call', takeCall],
  ['run', takeRun],
  ['settle', () => ({ type: 'settle' })],
  ['expect', (words) => ({ type: 'expect', condition: parseScriptCondition(words) })],
  ['crash', takeCrash],
  ['restart', (words) => ({ type: 'restart', nodes: parseNodeSelector(words) })],
  ['cut', takeCut],
  ['partition', takePartition],
  ['isolate', (words) => ({ type: 'isolate', nodes: parseNodeSelector(words) })],
  ['heal', () => ({ type: 'heal' })],
  ['hold', (words) => ({ type: 'hold', messages: parseMessageSelector(words) })],
  ['release', (words) => ({ type: 'release', messages: parseMessageSelector(words) })],
  ['deliver', takeHandling('deliver')],
  ['copy', takeHandling('copy')],
  ['drop', takeHandling('drop')],
  ['fire', takeFire],
  ['slow', takeSlow],
  ['fail', takeFailWrite],
  ['put', takeRequest(takePut)],
  ['get', takeRequest((words) => ({ op: 'get', path: parsePathToken(words) }))],
  [
    'delete',
    takeRequest((words) => ({ op: 'delete', path: parsePathToken(words), ...takeIfVersion(words) })),
  ],
  ['cas', takeRequest(takeCas)],
  ['list', takeRequest((words) => ({ op: 'list', path: parsePathOrRootToken(words) }))],
  ['broadcast', takeValueCommand('broadcast')],
  ['propose', takeValueCommand('propose')],
  ['show', (words) => ({ type: 'show', kinds: words.takeIf('nothing') ? [] : parseMessageKinds(words) })],
]);

/** Parses one script command. Throws a `ScriptError` that says what to write instead. */
export function parseScriptStep(source: string, line = 1): ScriptStep {
  const words = new TokenReader(source, line);
  const isQuiet = words.takeIf('quietly');
  const command = words.take('a command');
  const read = readers.get(command.text);
  if (read === undefined) {
    const commands = [...readers.keys(), 'quietly and one of these'].join(', ');
    return words.fail(`there is no command ${command.text}: write ${commands}`, command);
  }
  const step = read(words);
  words.end();
  return isQuiet ? { type: 'quietly', step } : step;
}

function takeCluster(words: TokenReader): BasicScriptStep {
  const nodes = parseIntegerToken(words, 'the number of nodes', 1, maxScriptNodes);
  const { text: protocol } = words.take('a protocol such as raft');
  const seed = words.takeIf('seed') ? parseIntegerToken(words, 'a seed', 0, 0xffffffff) : 1;
  return {
    type: 'cluster',
    nodes,
    protocol,
    seed,
    options: words.done ? {} : parseJsonToken(words, 'options'),
  };
}

function takeCall(words: TokenReader): BasicScriptStep {
  const node = parseNodeSelector(words);
  words.takeWord('as');
  return { type: 'call', node, name: parseNameToken(words) };
}

function takeRun(words: TokenReader): BasicScriptStep {
  if (words.takeIf('until')) {
    const condition = parseScriptCondition(words);
    return {
      type: 'runUntil',
      condition,
      withinMs: words.takeIf('within') ? parseDurationToken(words) : defaultRunUntilTimeoutMs,
    };
  }
  const forMs = parseDurationToken(words);
  return { type: 'run', forMs, while: words.takeIf('while') ? parseScriptCondition(words) : null };
}

function takeCrash(words: TokenReader): BasicScriptStep {
  const nodes = parseNodeSelector(words);
  let survivingWrites = 0;
  if (words.takeIf('keeping')) {
    survivingWrites = parseIntegerToken(words, 'the number of pending writes that survive', 1, 1_000);
    words.takeWord('writes', 'write');
  }
  return { type: 'crash', nodes, survivingWrites };
}

function takeCut(words: TokenReader): BasicScriptStep {
  const from = parseNodeSelector(words);
  const bothWays = words.takeWord('->', '<->') === '<->';
  return { type: 'cut', from, to: parseNodeSelector(words), bothWays };
}

function takePartition(words: TokenReader): BasicScriptStep {
  const sides: [NodeSelector, ...NodeSelector[]] = [parseNodeSelector(words)];
  while (words.takeIf('|')) sides.push(parseNodeSelector(words));
  return { type: 'partition', sides };
}

function takeHandling(type: 'deliver' | 'copy' | 'drop'): Reader {
  return (words) => ({ type, first: words.takeIf('first'), messages: parseMessageSelector(words) });
}

function takeFire(words: TokenReader): BasicScriptStep {
  const { text: timer } = words.take('a timer such as election');
  words.takeWord('at');
  return { type: 'fire', timer, nodes: parseNodeSelector(words) };
}

function takeSlow(words: TokenReader): BasicScriptStep {
  const isDisk = words.takeWord('disk', 'clock') === 'disk';
  words.takeWord('at');
  const nodes = parseNodeSelector(words);
  words.takeWord('to');
  if (isDisk) return { type: 'slowDisk', nodes, writeMs: parseDurationToken(words) };
  const percent = parseIntegerToken(words, 'the clock speed', 1, 100);
  words.takeWord('percent');
  return { type: 'slowClock', nodes, percent };
}

function takeFailWrite(words: TokenReader): BasicScriptStep {
  words.takeWord('write');
  words.takeWord('at');
  return { type: 'failWrite', nodes: parseNodeSelector(words) };
}

function takePut(words: TokenReader): Command {
  const path = parsePathToken(words);
  return { op: 'put', path, value: parseJsonToken(words, 'the value'), ...takeIfVersion(words) };
}

function takeIfVersion(words: TokenReader): { readonly ifVersion?: number } {
  if (!words.takeIf('if')) return {};
  words.takeWord('version');
  return { ifVersion: parseIntegerToken(words, 'a version', 0, Number.MAX_SAFE_INTEGER) };
}

function takeCas(words: TokenReader): Command {
  const path = parsePathToken(words);
  words.takeWord('from');
  const from = parseJsonToken(words, 'the value it must have');
  words.takeWord('to');
  return { op: 'cas', path, from, to: parseJsonToken(words, 'the new value') };
}

function takeRequest(takeCommand: (words: TokenReader) => Command): Reader {
  return (words) => {
    const command = validateCommand(words, takeCommand(words));
    return { type: 'request', command, ...takeSubmission(words) };
  };
}

function takeValueCommand(type: 'broadcast' | 'propose'): Reader {
  return (words) => {
    const value = parseJsonToken(words, `the value to ${type}`);
    return { type, value, ...takeSubmission(words) };
  };
}

/** Parses the end of a request, such as `at leader as write`. */
function takeSubmission(words: TokenReader): { readonly at: NodeSelector; readonly name: string | null } {
  words.takeWord('at');
  return { at: parseNodeSelector(words), name: words.takeIf('as') ? parseNameToken(words) : null };
}

/** Applies the store's own validation, such as the value size limit. */
function validateCommand(words: TokenReader, command: Command): Command {
  try {
    return parseCommand(command);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return words.fail(error.message);
  }
}
