import type { BrowserContext, Page } from '@playwright/test';

/**
 * Describes a browser API failure that a test injects, like those that occur in private windows or with
 * blocked site data.
 * `call` names the failing method or constructor, such as `StorageManager.prototype.getDirectory`.
 */
export type BrowserApiFailure = {
  readonly call: string;
  /**
   * How the API fails. `once`: one call fails. `always`: every call fails. `never`: calls hang and never
   * complete.
   */
  readonly mode: 'once' | 'always' | 'never';
  /** Name of the `DOMException`. Default: `UnknownError`. */
  readonly error?: string;
  /** Number of calls that succeed before the failure starts. */
  readonly skipCalls?: number;
  /**
   * Whether the failure affects the node worker, which handles the disk and signatures, instead of the page.
   */
  readonly inWorker?: boolean;
};

/**
 * Injects an API failure into all pages loaded from now on. A failure in the worker needs a context with
 * `bypassCSP`.
 */
export async function injectApiFailure(
  context: BrowserContext | Page,
  refusal: BrowserApiFailure,
): Promise<void> {
  if (refusal.inWorker !== true) await context.addInitScript(breakCall, refusal);
  else await context.addInitScript(breakWorkers, `(${breakCall.toString()})(${JSON.stringify(refusal)});`);
}

/** Init script that makes the page's workers run `script` before their own code. */
function breakWorkers(script: string): void {
  const urlOf = (source: string): string =>
    URL.createObjectURL(new Blob([source], { type: 'text/javascript' }));
  const first = urlOf(script);
  window.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(urlOf(`import '${first}'; import '${new URL(url, location.href)}';`), options);
    }
  };
}

/**
 * Patches the failing API. This runs in the page or worker, so it cannot reference anything outside itself.
 */
function breakCall({ call, mode, skipCalls = 0, error = 'UnknownError' }: BrowserApiFailure): void {
  const parts = call.split('.');
  const last = parts.pop() ?? '';
  const owner = parts.reduce<unknown>((of, part) => Reflect.get(Object(of), part), globalThis);
  // OPFS does not exist on plain HTTP.
  if (typeof owner !== 'object' && typeof owner !== 'function') return;
  if (owner === null) return;
  const found = Object.getOwnPropertyDescriptor(owner, last);
  if (found === undefined) return;
  let calls = 0;
  const fails = (): boolean => {
    calls += 1;
    return mode === 'once' ? calls === skipCalls + 1 : calls > skipCalls;
  };
  const refused = (): DOMException => new DOMException(`${call} was refused by a test`, error);
  if (found.get !== undefined) {
    const { get } = found;
    Object.defineProperty(owner, last, {
      ...found,
      get(this: unknown) {
        if (fails()) throw refused();
        return get.call(this);
      },
    });
    return;
  }
  const original: unknown = found.value;
  if (typeof original !== 'function') return;
  const answersByEvent = parts[0]?.startsWith('IDB') === true;
  const isConstructor = parts.length === 0;
  const isSync = parts[0] === 'FileSystemSyncAccessHandle';
  const replaced = function (this: unknown, ...given: unknown[]): unknown {
    const answer = (): unknown =>
      isConstructor ? Reflect.construct(original, given) : Reflect.apply(original, this, given);
    if (!fails()) return answer();
    if (mode !== 'never') {
      if (answersByEvent || isConstructor || isSync) throw refused();
      return Promise.reject(refused());
    }
    const nothing = (): void => undefined;
    if (isConstructor)
      return Object.assign(new EventTarget(), { postMessage: nothing, terminate: nothing, close: nothing });
    if (isSync) return answer();
    if (!answersByEvent) return new Promise(nothing);
    const request = answer();
    // This listener is registered first, so no other listener receives the event.
    if (request instanceof EventTarget)
      for (const type of ['success', 'error', 'upgradeneeded', 'blocked', 'complete', 'abort'])
        request.addEventListener(type, (event) => event.stopImmediatePropagation());
    return request;
  };
  Object.defineProperty(owner, last, { ...found, value: replaced });
}
