import { encodeChatCommand, encodeEnvelope } from '@quorate/protocols/commands';
import { describe, expect, it } from 'vitest';
import { RecentCommands } from './recent-commands.js';

function createEntry(sequence: number, value: string) {
  const operation = encodeChatCommand('ada', value);
  return { command: encodeEnvelope({ client: 'ada', session: 1, sequence, firstUnanswered: 1, operation }) };
}

describe('RecentCommands', () => {
  const [pizza, tea, kimbap] = [createEntry(1, 'pizza'), createEntry(2, 'tea'), createEntry(3, 'kimbap')];

  it('lists a retried command once, at its first position', () => {
    const recent = new RecentCommands();
    recent.commit([pizza, tea, kimbap, tea, pizza]);
    expect(recent.texts()).toEqual(['pizza', 'tea', 'kimbap']);
  });

  it('lists the last three requests, even if two have the same text', () => {
    const recent = new RecentCommands();
    recent.commit([pizza, tea, kimbap, createEntry(4, 'tea')]);
    expect(recent.texts()).toEqual(['tea', 'kimbap', 'tea']);
  });
});
