import { expect, onTestFinished, test, vi } from 'vitest';
import { retryOnce } from './request.js';

test('`retryOnce` waits for a slow response without repeating the request', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const request = vi.fn(() => new Promise((resolve) => setTimeout(resolve, 600_000, 'late')));
  const outcome = retryOnce(request).catch((error: unknown) => error);
  await vi.runAllTimersAsync();
  expect(await outcome).toBe('late');
  expect(request).toHaveBeenCalledOnce();
});

test('retries a failed request once', async () => {
  const request = vi.fn<() => Promise<string>>().mockRejectedValueOnce(new Error('aborted'));
  expect(await retryOnce(request.mockResolvedValueOnce('ok'))).toBe('ok');
  await expect(retryOnce(request.mockRejectedValue(new Error('blocked')))).rejects.toMatchObject({
    code: 'browser-refused',
  });
  expect(request).toHaveBeenCalledTimes(4);
});
