import { describe, expect, it } from 'vitest';
import { estimateClockOffsetMs, type Findings } from './findings.js';
import { markOf, summaryOf, verdictOf } from './verdict.js';

const well: Findings = {
  server: 'websocket',
  direct: 'ok',
  neighbour: 'ok',
  turn: 'not-set-up',
  relay: 'ok',
  disk: 'ok',
  clockAheadMs: 0,
  screen: 'ok',
};
const isolated: Findings = { ...well, direct: 'failed', neighbour: 'untried' };
const noWebRtc: Findings = { ...well, direct: 'no-webrtc', neighbour: 'untried' };
const noWay: Findings = { ...isolated, relay: 'off' };

describe('phoneVerdict', () => {
  it.each<[string, Findings, string, string]>([
    ['an open network', well, 'direct', 'nothing'],
    ['no relay, and none needed', { ...well, relay: 'off', turn: 'failed' }, 'direct', 'nothing'],
    ['a proxy without WebSocket', { ...well, server: 'polling' }, 'direct', 'nothing'],
    ['plain http', { ...well, screen: 'needs-https' }, 'direct', 'screen'],
    ['a slow clock', { ...well, screen: 'refused', clockAheadMs: -60_000 }, 'direct', 'clock'],
    ['client isolation', isolated, 'relayed', 'relayed'],
    ['client isolation with a wired laptop', { ...well, neighbour: 'failed' }, 'relayed', 'relayed'],
    ['client isolation with TURN', { ...isolated, turn: 'ok' }, 'turn', 'turn'],
    ['a broken TURN server', { ...isolated, turn: 'failed' }, 'relayed', 'relayed'],
    ['client isolation with the relay off', noWay, 'out', 'relay-off'],
    ['client isolation with TURN and the relay off', { ...noWay, turn: 'ok' }, 'turn', 'turn'],
    ['a network that blocks every path', { ...isolated, relay: 'failed' }, 'out', 'no-way'],
    ['no WebRTC', noWebRtc, 'relayed', 'relayed-browser'],
    ['no WebRTC with the relay off', { ...noWebRtc, relay: 'off' }, 'out', 'other-browser'],
    ['a host without WebRTC', { ...noWebRtc, direct: 'untried' }, 'relayed', 'relayed-browser'],
    ['a host without WebRTC and a second phone with it', { ...well, direct: 'untried' }, 'direct', 'nothing'],
    ['no disk', { ...well, disk: 'failed' }, 'out', 'disk'],
  ])('reports the expected path and advice for %s', (_case, found, way, advice) => {
    expect(verdictOf(found)).toEqual({ way, advice });
  });

  it('gives no verdict until every probe, including the neighbour probe, has finished', () => {
    for (const key of Object.keys(well)) expect(verdictOf({ ...well, [key]: undefined })).toBeNull();
    expect(markOf('direct', { direct: 'ok' })).toBe('trying');
  });
});

describe('summariseChecks', () => {
  it('counts the finished phones and reports the most urgent advice', () => {
    expect(summaryOf([{ server: 'websocket' }])).toBeNull();
    expect(summaryOf([well, isolated, noWay, {}])).toEqual({
      checked: 3,
      ready: 2,
      advice: 'relay-off',
      needsSecond: false,
    });
  });

  it('asks for a second phone until a link between two phones has been probed', () => {
    const first: Findings = { ...well, neighbour: 'untried' };
    const all = [[first], [first, first], [first, noWebRtc], [first, well], [isolated]];
    expect(all.map((phones) => summaryOf(phones)?.needsSecond)).toEqual([true, true, true, false, false]);
  });
});

describe('estimateClockOffsetMs', () => {
  it('reports no offset when the host merely responds slowly', () => {
    expect(estimateClockOffsetMs([{ askedMs: 0, hostMs: 29_000, answeredMs: 30_000 }])).toBe(0);
  });

  it('reports the offset that the fastest round trip proves', () => {
    const samples = (offMs: number) => [
      { askedMs: offMs, hostMs: 900, answeredMs: offMs + 2_000 },
      { askedMs: offMs + 2_000, hostMs: 2_010, answeredMs: offMs + 2_020 },
    ];
    expect([60_000, -60_000].map((offMs) => estimateClockOffsetMs(samples(offMs)))).toEqual([59_990, -59_990]);
  });
});
