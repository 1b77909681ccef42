/** Names of all `window.quorate` methods that change state and are therefore recorded. */
export const recordedActionNames: ReadonlySet<string> = new Set([
  'start',
  'stop',
  'reconfigure',
  'transferLeadership',
  'unsafeRecovery',
  'submit',
  'openSession',
  'submitAt',
  'watch',
  'broadcast',
  'propose',
  'setStudentPermissions',
  'setPresets',
  'hideWord',
  'showWord',
  'endRoom',
  'crash',
  'restart',
  'reveal',
  'clearFaults',
  'pause',
  'resume',
  'stopSignaling',
  'resumeSignaling',
  'step',
  'pace.set',
  'faults.set',
  'faults.add',
  'faults.remove',
  'faults.clear',
  'breakpoints.add',
  'breakpoints.remove',
  'breakpoints.clear',
  'byzantine.add',
  'byzantine.remove',
  'groups.split',
  'groups.stop',
  'groups.show',
  'members.appoint',
  'members.dismiss',
  'members.rename',
  'members.remove',
  'members.readmit',
  'polls.open',
  'polls.answer',
  'polls.discuss',
  'polls.close',
  'polls.reveal',
  'polls.withdraw',
]);

/** Handles an intercepted API call and returns its result. `execute` invokes the original method. */
type ActionInterceptor = (action: string, args: readonly unknown[], execute: () => unknown) => unknown;

/** Returns a proxy of the API that routes every state-changing method through `intercept`. */
export function interceptActions<Api extends object>(
  api: Api,
  intercept: ActionInterceptor,
  prefix = '',
): Api {
  return new Proxy(api, {
    get(target, key) {
      const value: unknown = Reflect.get(target, key, target);
      const name = `${prefix}${String(key)}`;
      if (typeof value === 'object' && value !== null) return interceptActions(value, intercept, `${name}.`);
      if (typeof value !== 'function') return value;
      return recordedActionNames.has(name)
        ? (...args: readonly unknown[]) => intercept(name, args, () => value.apply(target, args))
        : value.bind(target);
    },
  });
}
