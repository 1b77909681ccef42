import {
  CounterSchema,
  countQuorumMembers,
  quorumOptions,
  readRuleChanges,
  safetyRules,
} from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import * as v from 'valibot';
import type { ChangedRules } from './cluster.js';

/** See `GroupRunReport.lostDisks`. */
export const LostDisksSchema = v.object({
  protocol: v.pipe(v.string(), v.maxLength(32)),
  nodes: CounterSchema,
  count: CounterSchema,
});

export const ChangedRulesSchema: v.GenericSchema<ChangedRules> = v.object({
  protocol: v.pipe(v.string(), v.maxLength(80)),
  nodes: CounterSchema,
  disabledRules: v.pipe(v.array(v.picklist(safetyRules)), v.maxLength(safetyRules.length), v.readonly()),
  quorumSizes: v.record(v.picklist(quorumOptions), CounterSchema),
});

/** Returns a run's changed rules, or undefined if it has the standard ones. */
export function findChangedRules(
  protocol: string,
  options: unknown,
  voters: number,
): ChangedRules | undefined {
  const [manifest, changes] = [findManifest(protocol), readRuleChanges(options)];
  const count = changes.disabledRules.length + Object.keys(changes.quorumSizes).length;
  if (manifest === null || count === 0) return undefined;
  return { protocol, nodes: countQuorumMembers(manifest, voters, options), ...changes };
}
