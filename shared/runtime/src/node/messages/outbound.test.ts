import { describe, expect, it } from 'vitest';
import { Outbox } from './outbound.js';

/**
 * Creates an outbox for testing. Also returns the list of sent messages, and a function that finishes signing
 * the message with a given text.
 */
function setUp(max = 100) {
  const outbox = new Outbox(max);
  const signing = new Map<string, (message: unknown) => void>();
  const sent: unknown[] = [];
  const add = (to: string, text: string): boolean =>
    outbox.add(
      to,
      (done) => void signing.set(text, done),
      (message) => sent.push(message),
    );
  const signed = (...texts: readonly string[]): void => {
    for (const text of texts) signing.get(text)?.(`${text}, signed`);
  };
  return { outbox, add, signed, sent };
}

describe('Outbox', () => {
  it("sends each peer's messages in order without waiting for other peers", () => {
    const { add, signed, sent } = setUp();
    for (const text of ['a1', 'a2', 'a3']) add('a', text);
    add('b', 'b1');
    signed('a2', 'b1');
    expect(sent).toEqual(['b1, signed']);
    signed('a1');
    expect(sent).toEqual(['b1, signed', 'a1, signed', 'a2, signed']);
    signed('a3');
    expect(sent).toHaveLength(4);
  });

  it('lets the messages to one peer fill at most half of the available space', () => {
    const { add, signed } = setUp(8);
    const taken = (to: string): number =>
      Array.from({ length: 8 }, (_, i) => add(to, `${to}${i}`)).filter((isTaken) => isTaken).length;
    expect([taken('a'), taken('b'), taken('c')]).toEqual([4, 2, 1]);
    signed('a0', 'a1', 'a2', 'a3', 'b0', 'b1', 'c0');
    expect(taken('d')).toBe(4);
  });

  it('sends nothing after it is closed', () => {
    const { outbox, add, signed, sent } = setUp();
    add('a', 'a1');
    outbox.close();
    signed('a1');
    expect(sent).toEqual([]);
  });
});
