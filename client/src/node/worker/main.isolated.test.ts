import type { CustomOptions } from '@quorate/protocols/custom';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import './main.js';
import type { ProgramFiles } from './messages.js';
import type { NodeWorkerEnvironment } from './node-worker.js';

const fakes = vi.hoisted(() => ({
  environments: new Set<NodeWorkerEnvironment>(),
  fail: vi.fn(),
  receive: vi.fn(),
  openDisk: vi.fn(),
  verifySignature: vi.fn(),
  compileEngine: vi.fn(),
  createCustomProtocol: vi.fn(),
}));
vi.mock('./node-worker.js', () => ({
  NodeWorker: class {
    readonly fail = fakes.fail;
    readonly receive = fakes.receive;
    constructor(environment: NodeWorkerEnvironment) {
      fakes.environments.add(environment);
    }
  },
}));
vi.mock('../disk/index.js', () => ({ openDisk: fakes.openDisk }));
vi.mock('../keys/index.js', () => ({ verifySignature: fakes.verifySignature }));
vi.mock('@quorate/grader/programs', () => ({ createCustomProtocol: fakes.createCustomProtocol }));
vi.mock('@quorate/grader/sdk', () => ({ compileEngine: fakes.compileEngine }));

const [environment] = fakes.environments;
if (environment === undefined) throw new Error('the entry point created no worker');
const { clock } = environment;
const done = vi.fn();
const postMessage = vi.fn();
const error = new Error('failed');

beforeEach(() => {
  vi.resetAllMocks();
  vi.useFakeTimers();
  vi.stubGlobal('postMessage', postMessage);
  return () => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  };
});

describe('the node worker’s entry point', () => {
  it('passes the page’s messages to the worker', () => {
    window.onmessage?.(new MessageEvent('message', { data: 'a message' }));
    expect(fakes.receive.mock.calls).toEqual([['a message']]);
  });

  it('opens the disk with the caller’s options, and waits 30 s for a previous worker', async () => {
    const options = { mustExist: true, fence: { generation: 3 } };
    fakes.openDisk.mockResolvedValue('a disk');
    environment.openDisk('node', options, done);
    await vi.runAllTimersAsync();
    expect(fakes.openDisk.mock.calls).toEqual([['node', { ...options, heldTimeoutMs: 30_000 }]]);
    expect(done.mock.calls).toEqual([['a disk']]);
  });

  it('fails the worker when an operation rejects', async () => {
    fakes.openDisk.mockRejectedValue(error);
    environment.openDisk('node', {}, done);
    await vi.runAllTimersAsync();
    expect([fakes.fail.mock.calls, done.mock.calls]).toEqual([[[error]], []]);
  });

  it('fails the worker when an operation’s callback throws', async () => {
    fakes.openDisk.mockResolvedValue('a disk');
    environment.openDisk('node', {}, () => {
      throw error;
    });
    await vi.runAllTimersAsync();
    expect(fakes.fail.mock.calls).toEqual([[error]]);
  });

  it.each([true, false])('reports the result of verifying a signature (%s)', async (isValid) => {
    const [key, bytes, signature] = [Uint8Array.of(1), Uint8Array.of(2), Uint8Array.of(3)];
    fakes.verifySignature.mockResolvedValue(isValid);
    environment.signatures.verify(key, bytes, signature, done);
    await vi.runAllTimersAsync();
    expect(fakes.verifySignature.mock.calls).toEqual([[key, bytes, signature]]);
    expect(done.mock.calls).toEqual([[isValid]]);
  });

  it('requests a program’s files from the page, compiles them and reports completion', async () => {
    const port1 = { onmessage: vi.fn(), postMessage: vi.fn() };
    vi.stubGlobal(
      'MessageChannel',
      class {
        readonly port1 = port1;
        readonly port2 = 'a port';
      },
    );
    fakes.compileEngine.mockResolvedValue({ instantiate: async () => 'an engine' });
    fakes.createCustomProtocol.mockReturnValue('a protocol');
    const options: CustomOptions = { assignment: 'election', source: null };
    const loaded = new Promise((resolve, reject) => {
      fakes.fail.mockImplementation(reject);
      environment.loadProgram(options, resolve);
    });
    expect(postMessage.mock.calls).toEqual([[{ type: 'loadProgram', options, port: 'a port' }, ['a port']]]);
    const files: ProgramFiles = { scriptUrl: './program.ts', wasm: Uint8Array.of(1), source: 'a program' };
    port1.onmessage({ data: files });
    expect(await loaded).toBe('a protocol');
    expect(fakes.compileEngine.mock.calls).toEqual([[files.wasm]]);
    expect(fakes.createCustomProtocol.mock.calls).toEqual([
      [options.assignment, files.source, ['an engine']],
    ]);
    expect(port1.postMessage.mock.calls).toEqual([['compiled']]);
  });
});

describe('the node worker’s clock', () => {
  it('fires a timer when it is due, unless it was cancelled', () => {
    clock.schedule(100, done);
    const cancel = clock.schedule(50, done);
    cancel();
    vi.advanceTimersByTime(99);
    expect(done).not.toHaveBeenCalled();
    vi.advanceTimersByTime(1);
    expect(done).toHaveBeenCalledOnce();
  });

  it('does not fire at once if the delay overflows a signed 32-bit integer', () => {
    clock.schedule(2 ** 31, done);
    vi.advanceTimersByTime(2 ** 30);
    expect(done).not.toHaveBeenCalled();
  });

  it('runs a `soon` callback in a microtask', async () => {
    clock.soon(done);
    expect(done).not.toHaveBeenCalled();
    await Promise.resolve();
    expect(done).toHaveBeenCalledOnce();
  });

  it('reads the system clock only for the date', () => {
    vi.stubGlobal('performance', { timeOrigin: 1_000, now: () => 20 });
    vi.setSystemTime(5_000);
    expect([clock.nowMs(), environment.wallMs(), clock.dateMs()]).toEqual([20, 1_020, 5_000]);
  });
});
