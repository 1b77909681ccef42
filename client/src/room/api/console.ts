import type { QuorateApi } from '../../api/types.js';
import { createLessonRuleError } from '../document/permissions.js';
import type { Quorate } from './quorate.js';

/** The methods that cannot disturb a lesson or a lab. */
const harmless = /^(nodeId|room|status|safety|trace|evidence|history|\w+\.list|polls\.answer|groups\.show)$/;
const internal = ['constructor', 'attach', 'client', 'enableMonitoring', 'isGuided'];

/**
 * Returns the object to publish as `window.quorate`. A group's pages run its lesson or lab with their members'
 * authority, so permissions alone cannot keep a member's console from doing the same.
 */
export function createConsoleApi(api: Quorate): QuorateApi {
  const expose = (part: object, prefix: string): object => {
    const inherited =
      part.constructor === Object ? [] : Object.getOwnPropertyNames(Object.getPrototypeOf(part));
    const names = [...Object.keys(part), ...inherited].filter((name) => !internal.includes(name));
    const entries = names.map((name) => {
      const member: object = Reflect.get(part, name);
      if (typeof member !== 'function') return [name, expose(member, `${prefix}${name}.`)];
      const call = (...args: unknown[]): unknown =>
        api.isGuided && !harmless.test(prefix + name)
          ? Promise.reject(createLessonRuleError())
          : member.apply(part, args);
      return [name, call];
    });
    return Object.fromEntries(entries);
  };
  return expose(api, '') as QuorateApi;
}
