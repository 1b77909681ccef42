// The code samples of CONTRIBUTING.md, for the compiler to check. scripts/site/samples.test.mjs compares the two.

import { defineText } from '../src/ui/text/language.js';
import { type Action, ActionButton, controlRun } from '../src/workbench/actions/action.js';
import type { Feature } from '../src/workbench/feature.js';

export const greetingText = defineText('greeting', {
  hello: (tabs: number) => `Hello to ${tabs} tabs`,
  resume: 'Resume',
});

export const greeting: typeof greetingText.value = {
  hello: (tabs) => `탭 ${tabs}개가 모였습니다`,
  resume: '재개',
};

export const greetingFeature: Feature = {
  slots: { aboveLobby: ({ roster }) => <p class="hint">{greetingText.value.hello(roster.tabs.length)}</p> },
};

const resume: Action = {
  label: () => greetingText.value.resume,
  shortcut: { keys: ['r'] },
  isAvailable: ({ cluster }) => cluster.control !== null,
  disabledReason: ({ commands }) => commands.controlsDisabledReason(),
  perform: controlRun((control, run) => control.resume(run)),
};

export const resumeFeature: Feature = {
  slots: { menuItems: () => <ActionButton action={resume} /> },
  actions: [resume],
};
