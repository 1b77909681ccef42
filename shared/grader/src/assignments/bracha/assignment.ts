import { type Assignment, defineAssignment } from '../harness/assignment.js';
import type { AssignmentsText } from '../languages.js';
import {
  equivocate,
  favourOneNode,
  impersonate,
  reorderMessages,
  runWithoutFaults,
  staySilent,
} from './adversary.js';
import { BrachaChecker } from './checker.js';
import { formats } from './formats.js';
import { Obligations } from './obligations.js';
import { checkThresholds, confuseBroadcasts, delayMessages } from './one-node.js';
import { BrachaRules } from './rules.js';

const sizes = [4, 5, 6, 7] as const;

const tests = [
  { id: 'no-faults', runs: 4, nodeCounts: sizes, drive: runWithoutFaults },
  { id: 'reordering', runs: 8, nodeCounts: sizes, drive: reorderMessages },
  { id: 'silence', runs: 12, nodeCounts: sizes, drive: staySilent },
  { id: 'impersonation', runs: 16, nodeCounts: sizes, drive: impersonate },
  { id: 'partial', runs: 16, nodeCounts: sizes, drive: favourOneNode },
  { id: 'equivocation', runs: 60, nodeCounts: sizes, drive: equivocate },
  { id: 'thresholds', runs: 400, nodeCounts: [...sizes, 8, 9, 10, 13], drive: checkThresholds },
  { id: 'values', runs: 160, nodeCounts: [4], drive: confuseBroadcasts },
  { id: 'late-messages', runs: 1, nodeCounts: [4], drive: delayMessages },
] as const;

export function createBrachaAssignment(texts: AssignmentsText): Assignment {
  return defineAssignment<typeof formats>(texts.bracha, {
    id: 'bracha',
    formats,
    sampleRequests: [{ type: 'broadcast', value: 'pizza' }],
    createChecker: (nodes, isLive) => new BrachaChecker(nodes, texts, isLive),
    createRules: (node, nodes, isLive) => new BrachaRules(node, nodes, texts, isLive),
    tests: tests.map(({ drive, ...test }) => ({
      ...test,
      title: texts.bracha.tests[test.id],
      run(cluster) {
        const obligations = new Obligations(cluster, texts.bracha);
        drive(cluster, obligations);
        obligations.expectMet();
      },
    })),
  });
}
