import { type Json, signalingLimits } from '@quorate/runtime/wire';
import { expect, it } from 'vitest';
import { Listeners } from '../../net/index.js';
import type { PartialNetworkCheckResults } from './findings.js';
import { PhoneList } from './host-check.js';
import { NetworkCheckChannel, type PhoneReport } from './messages.js';

function report(device: string, found: PartialNetworkCheckResults = {}): PhoneReport {
  return { kind: 'report', device: device.padStart(16, 'd'), browser: 'Chrome/phone', found };
}

it('keeps a phone’s row after it leaves, and merges new results when it returns', () => {
  const list = new PhoneList();
  list.recordReport('ann', report('a', { disk: 'failed', relay: 'ok' }));
  list.recordReport('bob', report('b'));
  list.setMembers(['bob']);
  expect(list.phones.value.map(({ isHere }) => isHere)).toEqual([false, true]);
  expect(list.recordReport('ann again', report('a', { disk: 'ok' }))).toBe(1);
  expect(list.phones.value).toMatchObject([
    { isHere: true, found: { disk: 'ok', relay: 'ok' } },
    { number: 2 },
  ]);
});

it('allows one row in the phone list per connected tab, and limits the total number of rows', () => {
  const list = new PhoneList();
  expect([list.recordReport('eve', report('a')), list.recordReport('eve', report('b'))]).toEqual([1, null]);
  for (let at = 0; at < 1_000; at++) list.recordReport(`eve ${at}`, report(String(at)));
  expect(list.phones.value).toHaveLength(signalingLimits.maxMembers);
  expect(list.recordReport('eve', report('a'))).toBe(1);
});

it('for the phone-to-phone test, picks a connected phone whose direct link to the host works', () => {
  const list = new PhoneList();
  list.recordReport('ann', report('a', { direct: 'ok' }));
  expect(list.neighbourOf('ann')).toBeNull();
  list.recordReport('gone', report('g', { direct: 'ok' }));
  list.recordReport('vpn', report('v', { direct: 'failed' }));
  list.recordReport('bob', report('b', { direct: 'ok' }));
  list.setMembers(['ann', 'vpn', 'bob']);
  expect(list.neighbourOf('bob')).toBe('ann');
});

it('drops malformed reports and rate-limits each sender separately', () => {
  const signals = new Listeners<[from: string, generation: number, data: Json]>();
  const senders: string[] = [];
  new NetworkCheckChannel({ onSignal: signals.add, signal: () => Promise.resolve() }).on((from) =>
    senders.push(from),
  );
  const good = { ...report('a'), found: {} };
  const bad: readonly Json[] = [
    null,
    { kind: 'offer' },
    { ...good, browser: 'Call 555 now/phone' },
    { ...good, browser: 'Chrome/constructor' },
    { ...good, found: { direct: '__proto__' } },
    { ...good, found: { clockAheadMs: 1e300 } },
  ];
  for (const data of bad) signals.emit('eve', 1, data);
  expect(senders).toEqual([]);
  for (let at = 0; at < 10_000; at++) signals.emit('eve', at, good);
  signals.emit('ann', 1, good);
  expect(senders.length).toBeLessThan(1_000);
  expect(senders.at(-1)).toBe('ann');
});
