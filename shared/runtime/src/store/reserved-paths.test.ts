import {
  type Command,
  chooseSessionId,
  decodeAnswer,
  encodeEnvelope,
  storeLimits,
} from '@quorate/protocols/commands';
import { describe, expect, test } from 'vitest';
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
    const envelope = {
      client,
      session: chooseSessionId(1, store.appliedIndex),
      sequence: 1,
      firstUnanswered: 1,
    };
    return decodeAnswer(apply(encodeEnvelope({ ...envelope, operation: encodeOperation(command) }))).kind;
  };
  return { store, submit };
}

const say = (client: string, value: string): Command => ({ op: 'put', path: `/chat/${client}`, value });

describe('the reserved paths below /chat', () => {
  test.each<[string, Command]>([
    ["overwrite another client's message", say('ada', 'broccoli')],
    ["swap another client's message", { op: 'cas', path: '/chat/ada', from: 'pizza', to: 'broccoli' }],
    ["delete another client's message", { op: 'delete', path: '/chat/ada' }],
    ['invent a sender', say('nobody', 'broccoli')],
    ['invent a sender with a deeper path', say('nobody/eve', 'broccoli')],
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
