import type { SafetyRule } from '@quorate/protocols/core';
import { defaultTabCount, formatRoute } from '../../ui/platform/routes.js';

/** What a counterexample breaks: a rule, the size of a quorum, or the assumption that a disk survives a crash. */
export type CounterexampleTopic = SafetyRule | 'quorum' | 'empty-disk';

/** Returns the address of the playground that plays a protocol's counterexample. */
export function getCounterexampleUrl(protocol: string, topic: CounterexampleTopic): string {
  return formatRoute('playground', { tabs: defaultTabCount, protocol, show: topic });
}
