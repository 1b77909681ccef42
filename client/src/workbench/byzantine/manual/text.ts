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
  messageFrom: (phase: string, name: string) => `${phase} from ${name}`,
  to: (name: string) => `To ${name}`,
  earlier: (phase: string, request: string) => `your ${phase}: ${request}`,
  byzantine: (names: string) => `Byzantine: ${names}`,
  picture: 'What each correct replica received',
  fromTo: 'From ↓ to →',
  executed: 'Executed',
});
