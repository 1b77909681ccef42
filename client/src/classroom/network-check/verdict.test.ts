import { describe, expect, it } from 'vitest';
import { estimateClockOffsetMs, type NetworkCheckResults } from './findings.js';
import { computePhoneVerdict, getNetworkCheckStatus, summariseChecks } from './verdict.js';

const allOk: NetworkCheckResults = {
  server: 'websocket',
  direct: 'ok',
  neighbour: 'ok',
  turn: 'not-set-up',
  relay: 'ok',
  disk: 'ok',
  clockAheadMs: 0,
  screen: 'ok',
};
const isolated: NetworkCheckResults = { ...allOk, direct: 'failed', neighbour: 'untried' };
const noWebRtc: NetworkCheckResults = { ...allOk, direct: 'no-webrtc', neighbour: 'untried' };
const unreachable: NetworkCheckResults = { ...isolated, relay: 'off' };

describe('the network check verdict for one phone', () => {
  it.each<[string, NetworkCheckResults, string, string]>([
    ['an open network', allOk, 'direct', 'nothing'],
    ['no relay, and none needed', { ...allOk, relay: 'off', turn: 'failed' }, 'direct', 'nothing'],
    ['a proxy without WebSocket', { ...allOk, server: 'polling' }, 'direct', 'nothing'],
    ['plain http', { ...allOk, screen: 'needs-https' }, 'direct', 'screen'],
    ['a slow clock', { ...allOk, screen: 'refused', clockAheadMs: -60_000 }, 'direct', 'clock'],
    ['client isolation', isolated, 'relayed', 'relayed'],
    ['client isolation with a wired laptop', { ...allOk, neighbour: 'failed' }, 'relayed', 'relayed'],
    ['client isolation with TURN', { ...isolated, turn: 'ok' }, 'turn', 'turn'],
    ['a broken TURN server', { ...isolated, turn: 'failed' }, 'relayed', 'relayed'],
    ['client isolation with the relay off', unreachable, 'out', 'relay-off'],
    ['client isolation with TURN and the relay off', { ...unreachable, turn: 'ok' }, 'turn', 'turn'],
    ['a network that blocks every path', { ...isolated, relay: 'failed' }, 'out', 'no-path'],
    ['no WebRTC', noWebRtc, 'relayed', 'relayed-browser'],
    ['no WebRTC with the relay off', { ...noWebRtc, relay: 'off' }, 'out', 'other-browser'],
    ['a host without WebRTC', { ...noWebRtc, direct: 'untried' }, 'relayed', 'relayed-browser'],
    [
      'a host without WebRTC and a second phone with it',
      { ...allOk, direct: 'untried' },
      'direct',
      'nothing',
    ],
    ['no disk', { ...allOk, disk: 'failed' }, 'out', 'disk'],
  ])('reports the expected connection type and advice for %s', (_case, found, path, advice) => {
    expect(computePhoneVerdict(found)).toEqual({ path, advice });
  });

  it('gives no verdict until every probe has finished, including the one to another phone', () => {
    for (const key of Object.keys(allOk))
      expect(computePhoneVerdict({ ...allOk, [key]: undefined })).toBeNull();
    expect(getNetworkCheckStatus('direct', { direct: 'ok' })).toBe('trying');
  });
});

describe('summariseChecks', () => {
  it('counts the finished phones and reports the most urgent advice', () => {
    expect(summariseChecks([{ server: 'websocket' }])).toBeNull();
    expect(summariseChecks([allOk, isolated, unreachable, {}])).toEqual({
      checked: 3,
      ready: 2,
      advice: 'relay-off',
      needsSecondPhone: false,
    });
  });

  it('asks for a second phone until a link between two phones has been probed', () => {
    const first: NetworkCheckResults = { ...allOk, neighbour: 'untried' };
    const all = [[first], [first, first], [first, noWebRtc], [first, allOk], [isolated]];
    expect(all.map((phones) => summariseChecks(phones)?.needsSecondPhone)).toEqual([
      true,
      true,
      true,
      false,
      false,
    ]);
  });
});

describe('estimateClockOffsetMs', () => {
  it('reports no clock offset when the host merely responds slowly', () => {
    expect(estimateClockOffsetMs([{ askedMs: 0, hostMs: 29_000, answeredMs: 30_000 }])).toBe(0);
  });

  it('estimates the clock offset from the fastest round trip, which gives the tightest bound', () => {
    const samples = (offMs: number) => [
      { askedMs: offMs, hostMs: 900, answeredMs: offMs + 2_000 },
      { askedMs: offMs + 2_000, hostMs: 2_010, answeredMs: offMs + 2_020 },
    ];
    expect([60_000, -60_000].map((offMs) => estimateClockOffsetMs(samples(offMs)))).toEqual([
      59_990, -59_990,
    ]);
  });
});
