import * as v from 'valibot';
import { CounterSchema, type DiskContents, isRuleDisabled } from '../core/index.js';
import { acceptorStorageKey } from './acceptor.js';
import { chosenValueStorageKey, scheduleChosenValuePoll, toApplicationDelivery } from './learner.js';
import { proposalSchema } from './messages.js';
import { proposerStorageKey } from './proposer.js';
import { type PaxosStepContext, persistValue } from './step.js';

const diskSchema = v.object({
  [acceptorStorageKey]: v.optional(
    v.strictObject({ promised: CounterSchema, accepted: v.nullable(proposalSchema) }),
    {
      promised: 0,
      accepted: null,
    },
  ),
  [proposerStorageKey]: v.optional(CounterSchema, 0),
  [chosenValueStorageKey]: v.optional(v.nullable(proposalSchema), null),
});

/**
 * Restores the promise, the accepted proposal, the last ballot and the chosen value from disk. Throws if the
 * disk contents are invalid.
 */
export function restorePaxosStateFromDisk(step: PaxosStepContext, disk: DiskContents): void {
  const { state, effects } = step;
  const { self, voters, acceptor, proposer, learner } = state;
  const stored = v.parse(diskSchema, disk.values);
  acceptor.promised = stored.acceptor.promised;
  acceptor.accepted = stored.acceptor.accepted;
  // A situation may have put a promise on the disk. The acceptor keeps it, but only until it restarts.
  const saved = { promised: acceptor.accepted?.ballot ?? 0, accepted: acceptor.accepted };
  if (acceptor.promised > saved.promised && isRuleDisabled(state, 'save-promises'))
    persistValue(step, acceptorStorageKey, saved);
  proposer.lastBallot = stored.proposer;
  if (acceptor.accepted !== null) learner.accepted[self] = acceptor.accepted;
  for (const peer of voters) if (peer !== self) effects.push({ type: 'connect', peer });
  learner.chosen = stored.chosen;
  if (stored.chosen === null) return scheduleChosenValuePoll(step);
  effects.push({
    type: 'indicate',
    output: { type: 'recovery', deliveries: [toApplicationDelivery(stored.chosen.value)] },
  });
}
