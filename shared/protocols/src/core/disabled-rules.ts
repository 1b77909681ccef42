import { OptionsError } from './protocol.js';
import type { SafetyRule } from './safety-rules.js';

/** Returns the parser of the option `unsafeDisabledRules` for a protocol that has these rules. */
export function createDisabledRulesParser(
  rules: readonly SafetyRule[],
): (given: unknown) => readonly SafetyRule[] {
  return (given = []) => {
    if (!Array.isArray(given) || !given.every((rule) => rules.includes(rule)))
      throw new OptionsError(`unsafeDisabledRules must be a list of any of ${rules.join(', ')}.`);
    return rules.filter((rule) => given.includes(rule));
  };
}
