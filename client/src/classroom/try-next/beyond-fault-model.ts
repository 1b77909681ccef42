import { findManifest } from '@quorate/protocols/manifest';
import { hasChangeableRules } from '../../workbench/rules/actions.js';
import type { Experiment } from './experiment.js';
import { brokenByDisk, brokenByRule, diskRefilled } from './outcomes.js';
import {
  allCorrect,
  anEarlierValue,
  everyone,
  fixedVoters,
  intactDisks,
  listActors,
  type Need,
  noViolation,
  type Step,
  standardRules,
  submit,
  wait,
  watch,
  workingLinks,
} from './steps.js';
import { hasLostDisk, hasTooManyLied, hasUnsafeRules, listFollowers } from './table-facts.js';
import type { TableState } from './table-state.js';

const switchToRaft: Step = { kind: 'switch', protocol: 'raft' };

const fewEnoughLies: Need = (table) => (hasTooManyLied(table) ? { kind: 'startOver' } : null);

const changeRule: Experiment = {
  protocol: null,
  question: 'changeRule',
  isUnderWay: hasUnsafeRules,
  isPossible: (table) => !table.areRulesLocked || hasUnsafeRules(table),
  // Changing a rule starts a new run, so earlier faults do not matter.
  needs: [noViolation, intactDisks, fewEnoughLies].map(
    (need) => (table) => (hasUnsafeRules(table) ? need(table) : null),
  ),
  act: (table) => {
    if (hasUnsafeRules(table))
      return { kind: 'explore', topic: table.changedRules?.disabledRules[0] ?? 'quorum' };
    return hasChangeableRules(table.protocol) ? { kind: 'openRules' } : switchToRaft;
  },
  findOutcome: brokenByRule,
};

const emptyDisk: Experiment = {
  protocol: null,
  question: 'emptyDisk',
  isUnderWay: (table) => hasLostDisk(table) && hasLog(table),
  needs: [
    // PBFT tolerates a lost disk, so it would not lead on to the next experiment.
    (now) => (hasLog(now) && (now.byzantineTolerated === 0 || hasLostDisk(now)) ? null : switchToRaft),
    standardRules,
    noViolation,
    workingLinks,
    everyone,
    allCorrect,
    fixedVoters,
    anEarlierValue,
  ],
  act: (table) => {
    if (hasLostDisk(table)) return table.byzantineTolerated > 0 ? submit(table, 1) : watch;
    return table.leader ? { kind: 'wipe', nodes: listActors(listFollowers(table).slice(0, 1)) } : wait;
  },
  findOutcome: diskRefilled,
};

const loseDisks: Experiment = {
  protocol: null,
  question: 'loseDisks',
  isUnderWay: canLoseValue,
  isPossible: canLoseValue,
  needs: [],
  act: () => ({ kind: 'explore', topic: 'empty-disk' }),
  findOutcome: brokenByDisk,
};

/** The experiments that break what a protocol assumes. Each runs under several protocols, and is done once. */
export const beyondFaultModel: readonly Experiment[] = [changeRule, emptyDisk, loseDisks];

function hasLog({ protocol }: TableState): boolean {
  return findManifest(protocol)?.kind === 'log';
}

/** Returns whether a disk was lost under a consensus protocol that tolerates only crashes, and nothing else can cause a violation. */
function canLoseValue(table: TableState): boolean {
  const hasOtherCause = table.isViolated || hasUnsafeRules(table) || hasTooManyLied(table);
  return (
    hasLostDisk(table) &&
    !hasOtherCause &&
    table.byzantineTolerated === 0 &&
    hasChangeableRules(table.protocol)
  );
}
