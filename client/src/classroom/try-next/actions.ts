import { signal } from '@preact/signals';
import { getProtocolName } from '../../protocols/registry.js';
import { storedSuggestions } from '../../storage/settings.js';
import { type Action, controlRoom } from '../../workbench/actions/action.js';
import { getCurrentGroup } from '../../workbench/stores/room.js';
import { listSkipped, type Suggestion } from './choose-suggestion.js';
import { tryNextText } from './text.js';

/** Whether this browser's user has hidden the card. The page still records what the table does. */
export const areSuggestionsHidden = signal(storedSuggestions.load() === 'hidden');

function setHidden(isHidden: boolean): void {
  areSuggestionsHidden.value = isHidden;
  storedSuggestions.save(isHidden ? 'hidden' : 'shown');
}

export const hideSuggestions: Action = {
  label: () => tryNextText.value.hide,
  perform: () => setHidden(true),
};

export const showSuggestions: Action = {
  label: () => tryNextText.value.show,
  isAvailable: () => areSuggestionsHidden.value,
  perform: () => setHidden(false),
};

/** Skips a suggestion for the whole table. */
export function skipSuggestion(suggestion: Suggestion): Action {
  const { step, experiment } = suggestion;
  return {
    label: () =>
      step.kind === 'switch' && experiment.protocol !== null
        ? tryNextText.value.skipProtocol(getProtocolName(step.protocol))
        : tryNextText.value.skip,
    isAvailable: ({ room }) => getCurrentGroup(room)?.own === true,
    perform: controlRoom(({ groups }) => groups.finishExperiments(listSkipped(suggestion))),
  };
}
