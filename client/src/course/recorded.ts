/** Names of all `window.quorate` methods that change state and are therefore recorded. */
export const actions: ReadonlySet<string> = new Set([
  'start',
  'stop',
  'reconfigure',
  'transferLeadership',
  'salvage',
  'submit',
  'openSession',
  'submitAt',
  'watch',
  'broadcast',
  'propose',
  'permit',
  'setWords',
  'hideWord',
  'showWord',
  'endRoom',
  'crash',
  'restart',
  'reveal',
  'calm',
  'pause',
  'resume',
  'stopIntroductions',
  'resumeIntroductions',
  'step',
  'pace.set',
  'faults.set',
  'faults.add',
  'faults.remove',
  'faults.clear',
  'lies.add',
  'lies.remove',
  'groups.split',
  'groups.stop',
  'groups.show',
  'members.appoint',
  'members.dismiss',
  'members.rename',
  'members.remove',
  'members.readmit',
  'questions.ask',
  'questions.answer',
  'questions.talk',
  'questions.close',
  'questions.tell',
  'questions.withdraw',
]);

/** Handles an intercepted API call and returns its result. `execute` invokes the original method. */
type Take = (action: string, given: readonly unknown[], carryOut: () => unknown) => unknown;

/** Returns a proxy of the API that routes every state-changing method through `intercept`. */
export function recorded<Api extends object>(api: Api, take: Take, within = ''): Api {
  return new Proxy(api, {
    get(target, key) {
      const value: unknown = Reflect.get(target, key, target);
      const name = `${within}${String(key)}`;
      if (typeof value === 'object' && value !== null) return recorded(value, take, `${name}.`);
      if (typeof value !== 'function') return value;
      return actions.has(name)
        ? (...given: readonly unknown[]) => take(name, given, () => value.apply(target, given))
        : value.bind(target);
    },
  });
}
