import type { NodeId } from '@quorate/shared/core';
import type { Nodes } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import { type CapturedRequest, capture, hold, student, submit } from '../set-up.js';

/** Returns the value that a node proposes. No two nodes have the same. */
export type ProposedValues = (node: NodeId) => string;

/**
 * A script that sets up one quiz question. It drives a new cluster until the question's request reaches the
 * student's node, and returns that request. No proposal reaches a quorum, so no value is chosen.
 */
type Scenario = (stage: Stage, peers: Nodes<4>, valueFor: ProposedValues) => Promise<CapturedRequest>;

/**
 * Quiz scenarios in which the correct answer is to promise or accept. The UI looks up each answer's
 * explanation by the scenario's key.
 */
export const paxosAcceptScenarios = {
  higherBallot: async (stage, [a, b, c, d], valueFor) => {
    await hold(stage, 'Accept', a, student, b, c, d);
    await submit(stage, a, valueFor(a));
    return capture(stage, 'Prepare', b, () => stage.beginSubmit(b, valueFor(b)));
  },

  reportsAcceptedValue: async (stage, [a, b, c, d], valueFor) => {
    await hold(stage, 'Accept', a, b, c, d);
    await submit(stage, a, valueFor(a));
    return capture(stage, 'Prepare', b, () => stage.beginSubmit(b, valueFor(b)));
  },

  missedPrepare: async (stage, [a, b, c, d], valueFor) => {
    await hold(stage, 'Accept', a, student, b, c, d);
    await submit(stage, a, valueFor(a));
    await hold(stage, 'Prepare', b, student);
    await hold(stage, 'Accept', b, a, c, d);
    return capture(stage, 'Accept', b, () => stage.beginSubmit(b, valueFor(b)));
  },

  otherValue: async (stage, [a, b, c, d], valueFor) => {
    await hold(stage, 'Accept', a, b, c, d);
    await submit(stage, a, valueFor(a));
    // Keep the Prepare from the nodes that accepted the first value, because they would report it.
    await hold(stage, 'Prepare', b, student, a);
    await hold(stage, 'Accept', b, a, c, d);
    return capture(stage, 'Accept', b, () => stage.beginSubmit(b, valueFor(b)));
  },
} as const satisfies { readonly [name: string]: Scenario };

/** Quiz scenarios in which the correct answer is to reject the request. */
export const paxosRejectScenarios = {
  lowerBallot: async (stage, [a, b, c, d], valueFor) => {
    const held = await hold(stage, 'Prepare', a, student);
    await hold(stage, 'Accept', a, student, b, c, d);
    await hold(stage, 'Accept', b, student, a, c, d);
    await submit(stage, a, valueFor(a));
    await submit(stage, b, valueFor(b));
    return capture(stage, 'Prepare', a, held.release);
  },

  supersededPromise: async (stage, [a, b, c, d], valueFor) => {
    const held = await hold(stage, 'Accept', a, student);
    await hold(stage, 'Accept', a, b, c, d);
    await hold(stage, 'Accept', b, student, a, c, d);
    await submit(stage, a, valueFor(a));
    await submit(stage, b, valueFor(b));
    return capture(stage, 'Accept', a, held.release);
  },

  newerAccepted: async (stage, [a, b, c, d], valueFor) => {
    const held = await hold(stage, 'Accept', a, student);
    await hold(stage, 'Accept', a, b, c, d);
    await hold(stage, 'Accept', b, a, c, d);
    await submit(stage, a, valueFor(a));
    await submit(stage, b, valueFor(b));
    return capture(stage, 'Accept', a, held.release);
  },

  sameValue: async (stage, [a, b, c, d], valueFor) => {
    await hold(stage, 'Accept', a, b, c, d);
    const held = await hold(stage, 'Accept', b, student);
    await hold(stage, 'Accept', b, a, c, d);
    await hold(stage, 'Accept', c, student, a, b, d);
    // Without this promise, the second proposer's quorum must include a node that accepted the first value.
    await hold(stage, 'Promise', c, b);
    await submit(stage, a, valueFor(a));
    await submit(stage, b, valueFor(b));
    await submit(stage, c, valueFor(c));
    return capture(stage, 'Accept', b, held.release);
  },
} as const satisfies { readonly [name: string]: Scenario };

/**
 * Runs the quiz scenario in which the student plays the proposer and must pick the value. Two acceptors
 * report different accepted values in their promises, while the proposer's own value is a third one.
 */
export async function runProposerValueScenario(
  stage: Stage,
  [a, b, c, d]: Nodes<4>,
  valueFor: ProposedValues,
): Promise<void> {
  await hold(stage, 'Accept', a, student, b, c, d);
  await hold(stage, 'Accept', b, student, a, c, d);
  await hold(stage, 'Accept', student, a, b, c, d);
  // Keep the Prepare from the node that accepted the first value, because it would report it.
  await hold(stage, 'Prepare', b, a);
  await hold(stage, 'Prepare', student, c, d);
  await submit(stage, a, valueFor(a));
  await submit(stage, b, valueFor(b));
  await submit(stage, student, valueFor(student));
}

export const paxosScenarios = { ...paxosAcceptScenarios, ...paxosRejectScenarios };

/** The Paxos rule that determines the answer in each scenario. */
export const paxosRuleByScenario = {
  higherBallot: 'promise',
  reportsAcceptedValue: 'promise',
  lowerBallot: 'promise',
  missedPrepare: 'accept',
  otherValue: 'accept',
  supersededPromise: 'accept',
  newerAccepted: 'accept',
  sameValue: 'accept',
} as const satisfies { readonly [scenario in keyof typeof paxosScenarios]: string };
