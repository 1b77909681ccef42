import type { BrowserContext, Page } from '@playwright/test';

/**
 * What the page and its worker ask of the browser, any of which a browser may refuse: private windows, blocked site data, Lockdown Mode,
 * phones that wake up. A name is where the call stands: `StorageManager.prototype.getDirectory`, or a constructor's.
 */
export type Refusal = {
  readonly call: string;
  /** `once`: the first call fails. `always`: each does. `never`: it is not answered. */
  readonly way: 'once' | 'always' | 'never';
  /** Name of the `DOMException`. Default: `UnknownError`. */
  readonly error?: string;
  /** So many calls are answered first. */
  readonly spared?: number;
  /** Calls of the lab's worker, which are those of its disk and its signatures; else the page's. */
  readonly inWorker?: boolean;
};

/** Has all pages of a context meet with a refusal from now on. Those of a worker take a context that bypasses the page's security policy. */
export async function refuse(context: BrowserContext | Page, refusal: Refusal): Promise<void> {
  if (refusal.inWorker !== true) await context.addInitScript(breakCall, refusal);
  else await context.addInitScript(breakWorkers, `(${breakCall.toString()})(${JSON.stringify(refusal)});`);
}

/** Runs in the page: its workers run this script before their own. */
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

/** Runs in the page, or in its worker, so it can use nothing from outside. */
function breakCall({ call, way, spared = 0, error = 'UnknownError' }: Refusal): void {
  const parts = call.split('.');
  const last = parts.pop() ?? '';
  const owner = parts.reduce<unknown>((of, part) => Reflect.get(Object(of), part), globalThis);
  // Plain http has neither locks nor files.
  if (typeof owner !== 'object' && typeof owner !== 'function') return;
  if (owner === null) return;
  const found = Object.getOwnPropertyDescriptor(owner, last);
  if (found === undefined) return;
  let calls = 0;
  const fails = (): boolean => {
    calls += 1;
    return way === 'once' ? calls === spared + 1 : calls > spared;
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
    if (way !== 'never') {
      if (answersByEvent || isConstructor || isSync) throw refused();
      return Promise.reject(refused());
    }
    const nothing = (): void => undefined;
    if (isConstructor)
      return Object.assign(new EventTarget(), { postMessage: nothing, terminate: nothing, close: nothing });
    if (isSync) return answer();
    if (!answersByEvent) return new Promise(nothing);
    const request = answer();
    // First of all listeners: no other hears of it.
    if (request instanceof EventTarget)
      for (const type of ['success', 'error', 'upgradeneeded', 'blocked', 'complete', 'abort'])
        request.addEventListener(type, (event) => event.stopImmediatePropagation());
    return request;
  };
  Object.defineProperty(owner, last, { ...found, value: replaced });
}
