import { assert, type MessageDisplayInfo, seedRandom } from '@quorate/shared/core';
import type { Stage } from '../../stage/stage.js';
import { createExampleValueGenerator, pickQuizScenarios } from '../sampling.js';
import { type CapturedRequest, nameOf, startQuizCluster, student } from '../set-up.js';
import {
  type ProposedValues,
  paxosAcceptScenarios,
  paxosRejectScenarios,
  paxosRuleByScenario,
  paxosScenarios,
  runProposerValueScenario,
} from './scenarios.js';

/** Timeouts long enough that no proposer retries during a scenario. */
const options = { retryMs: 5_000, backoffMs: 1_000, askMs: 2_000 };

/** A quiz question in which the student plays a Paxos acceptor that receives a Prepare or Accept message. */
export type PaxosAcceptorQuestion = {
  readonly protocol: 'paxos';
  readonly scenario: keyof typeof paxosScenarios;
  readonly rule: (typeof paxosRuleByScenario)[PaxosAcceptorQuestion['scenario']];
  /** The acceptor's state. `promised` is the highest ballot that it has promised, or 0 if none. */
  readonly known: {
    readonly promised: number;
    readonly accepted: { readonly number: number; readonly value: string } | null;
  };
  /** The request, with the sender's name. Its value is null for a Prepare message. */
  readonly asked: { readonly from: string; readonly number: number; readonly value: string | null };
  readonly answer: 'yes' | 'no';
};

/**
 * A quiz question in which the student plays a Paxos proposer that has a quorum of promises and must pick the
 * value to propose.
 */
export type PaxosProposerQuestion = {
  readonly protocol: 'paxos';
  readonly scenario: 'highestValue';
  readonly rule: 'propose';
  /** The value that the proposer originally wanted. */
  readonly wanted: string;
  readonly number: number;
  /** The previously accepted proposals reported in the other nodes' promises. */
  readonly priorAccepts: readonly {
    readonly from: string;
    readonly number: number;
    readonly value: string;
  }[];
  readonly answer: string;
};

/**
 * Generates the questions of a Paxos quiz. Each comes from running a randomly chosen scenario in a new
 * simulated cluster.
 */
export async function generatePaxosQuiz(
  seed: number,
): Promise<readonly (PaxosAcceptorQuestion | PaxosProposerQuestion)[]> {
  const random = seedRandom(seed, 'be-node');
  const nextValue = createExampleValueGenerator(random);
  const questions: (PaxosAcceptorQuestion | PaxosProposerQuestion)[] = [];
  const sampled = pickQuizScenarios<(PaxosAcceptorQuestion | PaxosProposerQuestion)['scenario']>(
    random,
    paxosAcceptScenarios,
    paxosRejectScenarios,
    ['highestValue'],
  );
  for (const scenario of sampled) {
    const { stage, peers } = await startQuizCluster(random, 'paxos', options);
    const values = new Map(stage.nodes.map((node) => [node, nextValue()]));
    const valueFor: ProposedValues = (node) => {
      const value = values.get(node);
      assert(value !== undefined, 'every node has a value to propose');
      return value;
    };
    if (scenario === 'highestValue') {
      await runProposerValueScenario(stage, peers, valueFor);
      questions.push(toProposerQuestion(stage, valueFor));
    } else {
      const captured = await paxosScenarios[scenario](stage, peers, valueFor);
      const rule = paxosRuleByScenario[scenario];
      questions.push({ protocol: 'paxos', scenario, rule, ...toAcceptorQuestion(stage, captured, valueFor) });
    }
  }
  return questions;
}

function toAcceptorQuestion(
  stage: Stage,
  { from, request, stateBefore: { detail }, answer }: CapturedRequest,
  valueFor: ProposedValues,
): Pick<PaxosAcceptorQuestion, 'known' | 'asked' | 'answer'> {
  const { promised, accepted, acceptedValue } = detail;
  return {
    known: {
      promised: Number(promised),
      accepted:
        acceptedValue === undefined ? null : { number: Number(accepted), value: String(acceptedValue) },
    },
    asked: { from: nameOf(stage, from), number: request.epoch, value: readValue(request, valueFor) },
    answer,
  };
}

/** Builds the question from the promises that the student's node has received, and the value that it proposed. */
function toProposerQuestion(stage: Stage, valueFor: ProposedValues): PaxosProposerQuestion {
  const priorAccepts = stage.events().flatMap((event) => {
    if (event.type !== 'delivered' || event.node !== student || event.info.kind !== 'Promise') return [];
    const value = readValue(event.info, valueFor);
    const number = Number(event.info.summary['accepted']);
    return value === null ? [] : { from: nameOf(stage, event.from), number, value };
  });
  // A proposer's own acceptor is the first to accept its proposal.
  const { accepted, acceptedValue } = stage.observe(student)?.detail ?? {};
  assert(acceptedValue !== undefined, "the student's node must receive a quorum of promises");
  return {
    protocol: 'paxos',
    scenario: 'highestValue',
    rule: 'propose',
    wanted: valueFor(student),
    number: Number(accepted),
    // Sort by name, so that the order does not reveal the answer.
    priorAccepts: priorAccepts.sort((one, other) => one.from.localeCompare(other.from)),
    answer: String(acceptedValue),
  };
}

/** Returns the value in a message, or null if it has none. The trace names only the value's first proposer. */
function readValue({ summary: { by } }: MessageDisplayInfo, valueFor: ProposedValues): string | null {
  return typeof by === 'string' ? valueFor(by) : null;
}
