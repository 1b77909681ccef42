import {
  chooseSessionId,
  encodeAnswer,
  encodeChatCommand,
  encodeCommandRejection,
  encodeEnvelope,
  noOperation,
} from '@quorate/protocols/commands';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { describe, expect, it } from 'vitest';
import { extractChatMessageFromEntry } from './entry-contents.js';
import { encodeOperation } from './parse-command.js';
import { createStore } from './store.js';

const session = chooseSessionId(1, 1);

/**
 * Creates a store . Returns a function that applies an operation and returns its broadcast
 * message, if any.
 */
function setUp() {
  const store = createStore();
  return (index: number, sequence: number, operation: Uint8Array) => {
    const command = encodeEnvelope({
      client: 'n1',
      session,
      sequence,
      firstUnanswered: sequence,
      operation,
    });
    return extractChatMessageFromEntry(index, command, store.apply(index, command));
  };
}

describe('extracting chat messages from applied log entries', () => {
  it('returns a message only once, even if its command is retried', () => {
    const apply = setUp();
    const hello = encodeChatCommand('n1', 'hello');
    const message = apply(1, 1, hello);
    expect(message?.from).toBe('n1');
    expect(decodeValue(message?.payload ?? new Uint8Array())).toBe('hello');
    expect(apply(2, 1, hello)).toBeNull();
    expect(apply(3, 2, hello)).not.toBeNull();
  });

  it('returns null for a command that is not a chat message', () => {
    const apply = setUp();
    const others = [
      { op: 'put', path: '/class/a', value: 'see /chat' },
      { op: 'put', path: '/class/a', value: 'see /chat/n1' },
      { op: 'put', path: '/chat', value: 'no name' },
      { op: 'put', path: '/chat/n1/a', value: 'two names' },
      { op: 'put', path: '/class/chat/n1', value: 'elsewhere' },
      { op: 'put', path: '/chat/n1', value: 'too late', ifVersion: 99 },
      { op: 'cas', path: '/chat/n1', from: null, to: 'hello' },
      { op: 'delete', path: '/chat/n1' },
    ];
    others.forEach((command, i) => {
      expect(apply(i + 1, i + 1, encodeOperation(command))).toBeNull();
    });
  });

  it('returns null for an unparsable entry or a duplicate command', () => {
    const store = createStore();
    const applyEntry = (entry: Uint8Array) => {
      const index = store.appliedIndex + 1;
      return extractChatMessageFromEntry(index, entry, store.apply(index, entry));
    };
    const letters = new TextEncoder().encode('/chat/n1');
    const entry = (operation: Uint8Array) =>
      encodeEnvelope({ client: 'n1', session, sequence: 1, firstUnanswered: 1, operation });
    expect(applyEntry(letters)).toBeNull();
    expect(applyEntry(entry(encodeChatCommand('n1', 'hello')))).not.toBeNull();
    expect(applyEntry(entry(letters))).toBeNull();
  });

  it('returns null if the store rejected the command', () => {
    const operation = encodeChatCommand('n1', 'hello');
    const command = encodeEnvelope({ client: 'n1', session, sequence: 1, firstUnanswered: 1, operation });
    const answer = encodeAnswer({ kind: 'result', result: encodeCommandRejection('there is too much') });
    expect(extractChatMessageFromEntry(2, command, answer)).toBeNull();
    const noResult = encodeAnswer({ kind: 'result', result: encodeValue(7) });
    expect(extractChatMessageFromEntry(2, command, noResult)).toBeNull();
  });

  it('does not mistake a no-op for a chat message because its bytes contain "/chat/"', () => {
    expect(setUp()(1, 0x2f636861742f, noOperation)).toBeNull();
  });
});
