import type { ManualPhase } from '@quorate/shared/core';
import { defineText } from '../../../ui/text/language.js';

/** The paper's names for the messages, which are the same in every language. */
export const phaseNames: { readonly [Phase in ManualPhase]: string } = {
  PrePrepare: 'PRE-PREPARE',
  Prepare: 'PREPARE',
  Commit: 'COMMIT',
};

/** Text for playing a Byzantine node by hand. */
export const manualText = defineText('manualPlay', {
  requests: { 0: 'pizza', 1: 'tea' },
  nothing: 'nothing',
  send: 'Send',
  messageFrom: (phase: string, name: string) => `${phase} from ${name}`,
  to: (name: string) => `To ${name}`,
  earlier: (phase: string, request: string) => `your ${phase}: ${request}`,
  received: (name: string) => `Messages at ${name}`,
  noPrePrepare: 'No PRE-PREPARE, so this replica cannot vote.',
  notPrepared: (count: number) =>
    `Not prepared: it needs 2 PREPAREs that match its PRE-PREPARE, and has ${count}, counting any of its own.`,
  prepared: (count: number) =>
    `Prepared. To execute, it needs 3 matching COMMITs and has ${count}, counting its own.`,
  executedRequest: (request: string) => `Committed and executed ${request}.`,
  restarted: 'This node has restarted, so some earlier messages may not be listed.',
  byzantine: (names: string) => `Byzantine: ${names}`,
  picture: 'What each correct replica received',
  fromTo: 'From ↓ to →',
  executed: 'Executed',
});
