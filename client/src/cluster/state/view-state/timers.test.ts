import { expect, test } from 'vitest';
import { endLeases, noLeases, updateLeases } from './timers.js';

const held = (heldUntilMs: number | null) => ({ heldUntilMs, grantedUntilMs: null });
const leases = updateLeases(noLeases, 100, held(1_200), -1_000);

test('converts a lease’s deadline to the view’s clock, and extends it on renewal', () => {
  expect(leases).toEqual({ heldUntilMs: 200, grantedUntilMs: 0 });
  expect(updateLeases(leases, 150, held(1_250), -1_000).heldUntilMs).toBe(250);
});

test('ends a lease when the node gives it up or crashes, unless it has expired already', () => {
  expect(updateLeases(leases, 150, held(null), 0).heldUntilMs).toBe(150);
  expect(endLeases(leases, 120).heldUntilMs).toBe(120);
  expect(endLeases(leases, 500)).toEqual(leases);
});
