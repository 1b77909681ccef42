import { describe, expect, test } from 'vitest';
import { parseScriptStep } from './parse-step.js';
import { excludeNodes, selectMessages, selectNodes } from './steps.js';
import { ScriptError } from './tokenizer.js';

function errorOf(source: string): ScriptError {
  try {
    parseScriptStep(source, 7);
  } catch (error) {
    if (error instanceof ScriptError) return error;
    throw error;
  }
  throw new Error(`${source} was parsed without an error`);
}

describe('parseScriptStep', () => {
  test('parses a `cluster` command with an optional seed and options', () => {
    expect(parseScriptStep('cluster 3 raft')).toEqual({
      type: 'cluster',
      nodes: 3,
      protocol: 'raft',
      seed: 1,
      options: {},
    });
    expect(parseScriptStep('cluster 5 raft seed 9 {"preVote": false}')).toMatchObject({
      seed: 9,
      options: { preVote: false },
    });
  });

  test('selects nodes by number, role, name and exclusion', () => {
    const crashed = (nodes: unknown) => ({ type: 'crash', nodes, survivingWrites: 0 });
    expect(parseScriptStep('crash 1 n2')).toEqual(crashed(selectNodes(1, 2)));
    expect(parseScriptStep('crash leader')).toEqual(crashed(selectNodes('leader')));
    expect(parseScriptStep('crash all but old 3')).toEqual(
      crashed(excludeNodes(selectNodes('all'), selectNodes('old', 3))),
    );
  });

  test('reads a JSON value that contains spaces, quotes and brackets as one token', () => {
    expect(parseScriptStep('put /x {"a": ["b ]}\\"", {}]} at 2 as write')).toEqual({
      type: 'request',
      command: { op: 'put', path: '/x', value: { a: ['b ]}"', {}] } },
      at: selectNodes(2),
      name: 'write',
    });
  });

  test('ignores a trailing comment', () => {
    expect(parseScriptStep('heal   # the janitor found the plug')).toEqual({ type: 'heal' });
  });

  test('parses durations in ms and seconds', () => {
    expect(parseScriptStep('run 200ms')).toEqual({ type: 'run', forMs: 200, while: null });
    expect(parseScriptStep('run 1.5s')).toMatchObject({ forMs: 1_500 });
    expect(parseScriptStep('run until leader within 3s')).toMatchObject({ withinMs: 3_000 });
  });

  test('selects messages by kind, sender and receiver', () => {
    expect(parseScriptStep('hold messages')).toEqual({ type: 'hold', messages: selectMessages() });
    expect(parseScriptStep('deliver first AppendEntries RequestVote from leader to 2 3')).toEqual({
      type: 'deliver',
      first: true,
      messages: selectMessages(['AppendEntries', 'RequestVote'], {
        from: selectNodes('leader'),
        to: selectNodes(2, 3),
      }),
    });
  });

  test.each([
    ['leader', { type: 'leads', among: null }],
    ['leader among majority', { type: 'leads', among: selectNodes('majority') }],
    ['not leader', { type: 'not', condition: { type: 'leads', among: null } }],
    ['leader is down', { type: 'is', nodes: selectNodes('leader'), role: 'down' }],
    ['2 3 are follower', { type: 'is', nodes: selectNodes(2, 3), role: 'follower' }],
    ['old follows leader', { type: 'follows', nodes: selectNodes('old'), leader: selectNodes('leader') }],
    ['1 has votedFor n3', { type: 'has', nodes: selectNodes(1), field: 'votedFor', value: 'n3' }],
    ['1 has leader none', { type: 'has', nodes: selectNodes(1), field: 'leader', value: null }],
    ['all have epoch 2', { type: 'has', nodes: selectNodes('all'), field: 'epoch', value: 2 }],
    ['/x = "a b"', { type: 'holds', path: '/x', value: 'a b', version: null, nodes: null }],
    ['/x = 1 version 2 at 3', { type: 'holds', path: '/x', value: 1, version: 2, nodes: selectNodes(3) }],
    ['/x is absent at up', { type: 'lacks', path: '/x', nodes: selectNodes('up') }],
    ['same log at 1 2', { type: 'same', what: 'log', nodes: selectNodes(1, 2) }],
    ['write answered', { type: 'answered', request: 'write', expected: null }],
    [
      'write answered version 3',
      { type: 'answered', request: 'write', expected: { kind: 'version', version: 3 } },
    ],
    ['write answered null', { type: 'answered', request: 'write', expected: { kind: 'value', value: null } }],
    ['write refused', { type: 'refused', request: 'write' }],
  ])('parses the condition: %s', (condition, parsed) => {
    expect(parseScriptStep(`expect ${condition}`)).toEqual({ type: 'expect', condition: parsed });
  });
});

describe('syntax errors, reported with their position and a suggested fix', () => {
  test.each([
    ['explode leader', 1, 'there is no command explode: write cluster, call, run'],
    ['quietly', 8, 'write a command here'],
    ['crash', 6, 'write nodes here'],
    ['crash Leader', 7, 'write nodes: numbers from 1 to 9, leader, follower'],
    ['crash 12', 7, 'write nodes: numbers from 1 to 9'],
    ['crash leader keeping none writes', 22, 'a whole number from 1 to 1000, instead of none'],
    ['crash leader loudly!', 14, 'the command is complete before loudly!'],
    ['cluster 12 raft', 9, 'the number of nodes, a whole number from 1 to 9, instead of 12'],
    ['cluster 3 raft {"preVote": fals}', 16, 'is not valid JSON: write a number, "text", true'],
    ['cluster 3 raft {"preVote": [1}', 16, 'this JSON does not end: close it with ]'],
    ['put /x "abc at 2', 8, 'this text has no closing quote'],
    ['put x 1 at 2', 5, 'write a path such as /x or /class/a instead of x'],
    ['put /x 1', 9, 'write at here'],
    ['put /x 1 at 2 as leader', 18, 'leader is a reserved word: choose another name'],
    ['put /x 1 at 2 as W', 18, "W can't be a name: use 2 to 20 lower-case letters"],
    ['run quickly', 5, 'write a time such as 200ms or 1.5s, up to an hour, instead of quickly'],
    ['run 0ms', 5, 'write a time'],
    ['run 2h', 5, 'write a time'],
    ['run until leader 99', 18, 'write is or are or follows or follow or has or have instead of 99'],
    ['cut 1 2', 8, 'write -> or <-> here'],
    ['hold first messages', 6, 'write messages, or kinds such as AppendEntries, instead of first'],
    ['deliver appendEntries', 9, 'write messages, or kinds such as AppendEntries, instead of appendEntries'],
    ['slow disk at 3', 15, 'write to here'],
    ['slow clock at 3 to 0 percent', 20, 'the clock speed, a whole number from 1 to 100'],
    ['expect /x 1', 11, 'write = or is instead of 1'],
    ['expect same vote', 13, 'write log or store instead of vote'],
  ])('rejects %s', (source, column, why) => {
    const error = errorOf(source);
    expect(error).toMatchObject({ line: 7, column });
    expect(error.message).toContain(why);
  });
});
