import { browserScheduler } from '../../net/index.js';
import type { PageEnvironment } from '../members/index.js';
import { verifySignatureWithCallback } from './signatures.js';

/**
 * The `PageEnvironment` for a real browser page: its timers, clock, randomness, visibility and signature
 * verification.
 */
export const browserPageEnvironment: PageEnvironment = {
  scheduler: browserScheduler,
  wallMs: () => performance.timeOrigin + performance.now(),
  random: () => (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) / 2 ** 32,
  isHidden: () => document.visibilityState === 'hidden',
  onVisibility: (listener) => document.addEventListener('visibilitychange', listener),
  verify: verifySignatureWithCallback,
};
