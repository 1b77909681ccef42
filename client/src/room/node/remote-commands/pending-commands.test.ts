import { beforeEach, describe, expect, test } from 'vitest';
import { VirtualClock } from '../../../../testing/net/virtual-network.js';
import type { RemoteCommand } from '../../transport/control-plane/remote-command.js';
import { PendingCommands } from './pending-commands.js';

let clock: VirtualClock;
let sent: { readonly to: string; readonly id: number; readonly command: RemoteCommand }[];
let answers: string[];
let commands: PendingCommands;

beforeEach(() => {
  [clock, sent, answers] = [new VirtualClock(), [], []];
  commands = new PendingCommands(clock, (to, id, command) => {
    sent.push({ to, id, command });
    return 'sent';
  });
});

const crash: RemoteCommand = { type: 'node', action: 'crash' };
const send = (to: string, command = crash): number => {
  commands.send(to, command, (error) =>
    answers.push(error === null ? 'done' : `${error.code}: ${error.message}`),
  );
  return sent.at(-1)?.id ?? 0;
};

describe('PendingCommands', () => {
  test('sends a command and calls its callback exactly once, when the recipient replies', () => {
    const id = send('n1');
    expect(sent).toMatchObject([{ to: 'n1', command: crash }]);
    commands.onReply('n2', id, { code: 'watching', message: 'not mine' });
    expect(answers).toEqual([]);
    commands.onReply('n1', id, null);
    commands.onReply('n1', id, null);
    clock.advance(60_000);
    expect(answers).toEqual(['done']);
  });

  test('waits longer for a reply on a slow link, up to a limit', () => {
    commands.send('n1', crash, (error) => answers.push(`${error?.code}`), 9_000);
    clock.advance(11_000);
    expect(answers).toEqual([]);
    clock.advance(1_000);
    expect(answers).toEqual(['unreachable']);
  });

  test('fails a command on an error reply, a lost link or a timeout', () => {
    commands.onReply('n1', send('n1', { type: 'node', action: 'restart' }), {
      code: 'watching',
      message: 'No node.',
    });
    send('n1');
    commands.linkLost('n1');
    send('n1');
    clock.advance(5_000);
    expect(answers).toEqual([
      'watching: restart at n1: No node.',
      'unreachable: crash at n1: its link is down.',
      'unreachable: crash at n1: the tab did not reply.',
    ]);
  });

  test('repeats a command that its recipient finds expired, but not for ever', () => {
    const id = send('n1');
    commands.onExpired('n2', id);
    expect(sent).toHaveLength(1);
    for (let i = 0; i < 10; i += 1) commands.onExpired('n1', id);
    expect([sent.length, answers]).toEqual([3, [expect.stringContaining('too late')]]);
  });

  test('never times out a command that asks a node to submit a request to its cluster', () => {
    const action = { kind: 'control', run: 'r', action: { kind: 'transferLeadership', to: 'n1' } } as const;
    const id = send('n1', { type: 'node', action });
    clock.advance(600_000);
    commands.onReply('n1', id, null);
    expect(answers).toEqual(['done']);
  });

  test('rejects a command when too many await a reply from the same tab', () => {
    for (let i = 0; i < 257; i += 1) send('n1');
    expect([sent.length, answers.length, answers[0]]).toEqual([256, 1, expect.stringContaining('busy')]);
    send('n2');
    expect(sent.at(-1)?.to).toBe('n2');
  });
});
