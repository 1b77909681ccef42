import { assert, seedRandom, shuffled } from '@quorate/shared/core';
import type { PaxosState, PaxosValue } from '@quorate/shared/protocols/paxos';
import { decodePayloadForDisplay } from '@quorate/shared/wire';
import { createExampleValueGenerator, pickQuizScenarios } from '../sampling.js';
import { type CapturedProposal, PaxosQuizCluster } from './paxos-cluster.js';
import {
  paxosAcceptScenarios,
  paxosRejectScenarios,
  paxosRuleByScenario,
  paxosScenarios,
  runProposerValueScenario,
} from './scenarios.js';

const maxValueLength = 40;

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
  /** The request. Its value is null for a Prepare message. */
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
    const cluster = new PaxosQuizCluster(visibleState);
    await cluster.begin(seed);
    const [a, b, c, d] = shuffled(random, cluster.others);
    assert(a !== undefined && b !== undefined && c !== undefined && d !== undefined, 'expected five nodes');
    const values = [nextValue(), nextValue(), nextValue()] as const;
    if (scenario === 'highestValue') {
      questions.push(
        proposerQuestion(values[2], await runProposerValueScenario(cluster, [a, b, c, d], values)),
      );
      continue;
    }
    const arrival = await paxosScenarios[scenario](cluster, [a, b, c, d], values);
    const { from, message, stateBefore: known, answer } = arrival;
    assert(
      message.type === 'prepare' || message.type === 'accept',
      'a scenario must deliver a Prepare or Accept message',
    );
    const value = message.type === 'accept' ? valueText(message.value) : null;
    const asked = { from, number: message.ballot, value };
    questions.push({
      protocol: 'paxos',
      scenario,
      rule: paxosRuleByScenario[scenario],
      known,
      asked,
      answer,
    });
  }
  return questions;
}

function proposerQuestion(wanted: string, { promises, accept }: CapturedProposal): PaxosProposerQuestion {
  const priorAccepts = promises
    .flatMap(({ from, accepted }) =>
      accepted === null ? [] : [{ from, number: accepted.ballot, value: valueText(accepted.value) }],
    )
    // Sort by node, so that the order does not reveal the answer.
    .sort((one, other) => one.from.localeCompare(other.from));
  const answer = valueText(accept.value);
  return {
    protocol: 'paxos',
    scenario: 'highestValue',
    rule: 'propose',
    wanted,
    number: accept.ballot,
    priorAccepts,
    answer,
  };
}

function visibleState({ acceptor: { promised, accepted } }: PaxosState): PaxosAcceptorQuestion['known'] {
  if (accepted === null) return { promised, accepted };
  return { promised, accepted: { number: accepted.ballot, value: valueText(accepted.value) } };
}

function valueText({ payload }: PaxosValue): string {
  return String(decodePayloadForDisplay(payload, maxValueLength));
}
