import { beforeEach, describe, expect, test } from 'vitest';
import { VirtualClock } from '../../../../testing/net/virtual-network.js';
import { stub } from '../../../../testing/room/stub.js';
import type { QuorateErrorCode } from '../../../api/types.js';
import type { LinkInfo } from '../../../net/index.js';
import { PeerClocks } from '../../transport/control-plane/peer-clocks.js';
import type { RemoteCommand } from '../../transport/control-plane/remote-command.js';
import { PendingCommands } from './pending-commands.js';

let clock: VirtualClock;
let sent: { readonly to: string; readonly id: number; readonly command: RemoteCommand }[];
let roundTripMs: number;
let answers: string[];
let commands: PendingCommands;

beforeEach(() => {
  [clock, sent, answers] = [new VirtualClock(), [], []];
  roundTripMs = 0;
  commands = new PendingCommands(
    stub({
      scheduler: clock,
      controlPlane: { clocks: new PeerClocks(clock) },
      document: { version: null, group: null },
      mesh: { links: () => new Map([['n1', stub<LinkInfo>({ roundTripMs })]]) },
      tunnels: {
        send: (to, message) => {
          if (message.type === 'command') sent.push({ to, ...message });
          return 'sent';
        },
      },
    }),
  );
});

const reply = (from: string, id: number, error: { code: QuorateErrorCode; message: string } | null): void =>
  commands.receive(from, { type: 'commandReply', id, error });
const expire = (from: string, id: number): void =>
  commands.receive(from, { type: 'commandExpired', id, nowMs: 0 });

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
    reply('n2', id, { code: 'watching', message: 'not mine' });
    expect(answers).toEqual([]);
    reply('n1', id, null);
    reply('n1', id, null);
    clock.advance(60_000);
    expect(answers).toEqual(['done']);
  });

  test('waits longer for a reply on a slow link, up to a limit', () => {
    roundTripMs = 9_000;
    commands.send('n1', crash, (error) => answers.push(`${error?.code}`));
    clock.advance(11_000);
    expect(answers).toEqual([]);
    clock.advance(1_000);
    expect(answers).toEqual(['unreachable']);
  });

  test('fails a command on an error reply, a lost link or a timeout', () => {
    reply('n1', send('n1', { type: 'node', action: 'restart' }), {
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
    expire('n2', id);
    expect(sent).toHaveLength(1);
    for (let i = 0; i < 10; i += 1) expire('n1', id);
    expect([sent.length, answers]).toEqual([3, [expect.stringContaining('too late')]]);
  });

  test('never times out a command that asks a node to submit a request to its cluster', () => {
    const action = { kind: 'control', run: 'r', action: { kind: 'transferLeadership', to: 'n1' } } as const;
    const id = send('n1', { type: 'node', action });
    clock.advance(600_000);
    reply('n1', id, null);
    expect(answers).toEqual(['done']);
  });

  test('rejects a command when too many await a reply from the same tab', () => {
    for (let i = 0; i < 257; i += 1) send('n1');
    expect([sent.length, answers.length, answers[0]]).toEqual([256, 1, expect.stringContaining('busy')]);
    send('n2');
    expect(sent.at(-1)?.to).toBe('n2');
  });
});
