import { describe, expect, test } from 'vitest';
import { type Command, decodeResult, storeLimits } from './command.js';
import { decodeAnswer, encodeEnvelope, encodeOpenSession } from './envelope.js';
import { encodeOperation } from './parse-command.js';
import { createStore } from './store.js';

/**
 * Creates a store and a function that runs a command on it as a given client. The function returns the kind
 * of the store's answer.
 */
function setUp() {
  const store = createStore();
  const apply = (command: Uint8Array): Uint8Array => store.apply(store.appliedIndex + 1, command);
  const submit = (client: string, command: Command): string => {
    apply(encodeOpenSession(client, `${store.appliedIndex}`));
    const envelope = { client, session: store.appliedIndex, sequence: 1, firstUnanswered: 1 };
    return decodeAnswer(apply(encodeEnvelope({ ...envelope, operation: encodeOperation(command) }))).kind;
  };
  const list = (path: string): readonly string[] => {
    const result = decodeResult(store.query(encodeOperation({ op: 'list', path })));
    return 'paths' in result ? result.paths : [];
  };
  return { store, submit, list };
}

const say = (client: string, value: string): Command => ({ op: 'put', path: `/chat/${client}`, value });

describe('the reserved paths below /chat', () => {
  test.each<[string, Command]>([
    ["overwrite another client's message", say('ada', 'broccoli')],
    ["swap another client's message", { op: 'cas', path: '/chat/ada', from: 'pizza', to: 'broccoli' }],
    ["delete another client's message", { op: 'delete', path: '/chat/ada' }],
    ['invent a sender', { op: 'create', path: '/chat/nobody', value: 'broccoli' }],
    ['invent a sender with a deeper path', say('nobody/eve', 'broccoli')],
    ['number its own path', { op: 'create', path: '/chat/eve', value: 'broccoli', sequential: true }],
  ])('a client cannot %s', (_, command) => {
    const { store, submit } = setUp();
    submit('ada', say('ada', 'pizza'));
    expect(submit('eve', command)).toBe('bad-command');
    expect(store.tally()).toEqual([['pizza', 1]]);
  });

  test('`tally()` counts the latest chat value of each client, skipping excluded clients', () => {
    const { store, submit } = setUp();
    submit('ada', say('ada', 'pizza'));
    for (const client of ['ada', 'jun']) submit(client, say(client, 'bulgogi'));
    submit('eve', say('eve', 'tea'));
    expect(Object.fromEntries(store.tally())).toEqual({ bulgogi: 2, tea: 1 });
    expect(store.tally((client) => client === 'eve')).toEqual([['bulgogi', 2]]);
  });

  test('`tally()` counts all senders, even if there are more than a `list` command can return', () => {
    const { store, submit } = setUp();
    const senders = storeLimits.maxListPaths + 1;
    for (let i = 0; i < senders; i++) submit(`n${i}`, say(`n${i}`, 'pizza'));
    expect(store.tally()).toEqual([['pizza', senders]]);
  });
});

describe.each(['/here', '/mutex'])('in the queue %s', (queue) => {
  const join = { op: 'create', path: `${queue}/n-`, value: 'x', ephemeral: true, sequential: true } as const;
  const first = `${queue}/n-0000000002`;

  test.each<[string, Command]>([
    ['delete the entry of another', { op: 'delete', path: first }],
    ['overwrite the entry of another', { op: 'put', path: first, value: 'y' }],
    ['jump ahead', { ...join, path: `${queue}/a-` }],
    ['choose its number', { ...join, path: `${queue}/n-0000000001`, sequential: false }],
    ['create an entry that outlives it', { ...join, ephemeral: false }],
  ])('a client cannot %s', (_, command) => {
    const { submit, list } = setUp();
    submit('ada', join);
    expect(submit('eve', command)).toBe('bad-command');
    expect(list(queue)).toEqual([first]);
  });

  test('a client that joins a second time loses its earlier place', () => {
    const { submit, list } = setUp();
    for (const client of ['ada', 'jun', 'ada']) submit(client, join);
    const [jun, ada] = [`${queue}/n-0000000004`, `${queue}/n-0000000006`];
    expect(list(queue)).toEqual([jun, ada]);
    submit('ada', { op: 'delete', path: ada });
    expect(list(queue)).toEqual([jun]);
  });
});
