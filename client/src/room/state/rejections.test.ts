import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { AuthFailureReason, MeshListener, SignalRoute } from '../../net/index.js';
import { logAuthFailures } from './rejections.js';

const warn = vi.spyOn(console, 'warn');

beforeEach(() => {
  warn.mockReset().mockImplementation(() => undefined);
});

function createLog() {
  let listener: MeshListener = {};
  let nowMs = 0;
  const log = logAuthFailures(
    {
      on: (given) => {
        listener = given;
        return () => undefined;
      },
    },
    () => ++nowMs,
  );
  const reportFailure = (
    node: string,
    problem: AuthFailureReason,
    route: SignalRoute = { by: 'server' },
  ): void => listener.onAuthFailed?.(node, problem, route);
  return { log, reportFailure };
}

describe('logAuthFailures', () => {
  it('merges repeated authentication failures into one log entry with a count', () => {
    const { log, reportFailure } = createLog();
    reportFailure('jun', 'fingerprint-swapped');
    reportFailure('jun', 'fingerprint-swapped', { by: 'tab', tab: 'eve' });
    reportFailure('jun', 'fingerprint-swapped');
    expect(log.entries).toEqual([
      { node: 'jun', problem: 'fingerprint-swapped', via: 'eve', atMs: 2, count: 1 },
      { node: 'jun', problem: 'fingerprint-swapped', via: null, atMs: 3, count: 2 },
    ]);
    expect(warn.mock.calls.map(([line]) => line)).toEqual([
      expect.stringContaining('jun (fingerprint-swapped); its signals came through the signaling server'),
      expect.stringContaining('jun (fingerprint-swapped); its signals came through the tab eve'),
      expect.stringContaining('jun (fingerprint-swapped); its signals came through the signaling server'),
    ]);
  });

  it('keeps only the sixteen newest entries', () => {
    const { log, reportFailure } = createLog();
    for (let count = 0; count < 40; count += 1) reportFailure(`node ${count}`, 'identity-mismatch');
    expect(log.entries.map(({ node }) => node)).toEqual(
      Array.from({ length: 16 }, (_, index) => `node ${index + 24}`),
    );
  });
});
