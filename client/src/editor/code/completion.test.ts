import { CompletionContext } from '@codemirror/autocomplete';
import { EditorState } from '@codemirror/state';
import { defineFormat, naturalNumber } from '@quorate/grader/assignments';
import { expect, it } from 'vitest';
import { getProtocolCompletions } from './completion.js';

const formats = {
  messages: [defineFormat('Vote', { term: naturalNumber })],
  requests: [defineFormat('get', { key: naturalNumber })],
  outputs: [defineFormat('leader', {})],
  timers: ['election'],
};

it.each([
  ['node.', expect.arrayContaining(['send', 'peers'])],
  ['message.t', ['type', 'term']],
  ['request.', ['id', 'type', 'key']],
  ["message.type === '", ['Vote']],
  ["request.type === '", ['get']],
  ["node.output({ type: '", ['leader']],
  ['node.send(from, V', ['Vote']],
  ["node.setTimer('", ['election']],
  ['durable: () => ({ term: 0 }), node.durable.log; node.durable.te', ['term', 'log']],
  ['defineProtocol({\n  on', expect.arrayContaining(['onTimer'])],
  ['other.', undefined],
])('completes %j', (doc, labels) => {
  const context = new CompletionContext(EditorState.create({ doc }), doc.length, false);
  expect(getProtocolCompletions(context, formats)?.options.map(({ label }) => label)).toEqual(labels);
});
