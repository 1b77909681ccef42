import {
  generatePaxosQuiz,
  type PaxosAcceptorQuestion,
  type PaxosProposerQuestion,
} from './paxos/questions.js';
import { generateRaftQuiz, type RaftQuestion } from './raft/questions.js';

export type { PaxosAcceptorQuestion, PaxosProposerQuestion, RaftQuestion };

/**
 * One quiz question, in which the student plays a node. It holds a message that the node receives and the
 * protocol's real response.
 */
export type QuizQuestion = RaftQuestion | PaxosAcceptorQuestion | PaxosProposerQuestion;
export type QuizProtocol = QuizQuestion['protocol'];

const generators: {
  readonly [protocol in QuizProtocol]: (seed: number) => Promise<readonly QuizQuestion[]>;
} = {
  raft: generateRaftQuiz,
  paxos: generatePaxosQuiz,
};

/**
 * Runs the protocol in a simulation and returns up to eight quiz questions from it. The same seed gives the
 * same questions.
 */
export function generateQuiz(protocol: QuizProtocol, seed: number): Promise<readonly QuizQuestion[]> {
  return generators[protocol](seed);
}
