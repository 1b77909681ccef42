import type { Feature } from '../feature.js';
import { WithSituationScreens } from '../situation/load-screens.js';
import { rulesDialog } from './actions.js';

/** The dialog that changes a run's rules. It shares the situations' chunk, because it checks a situation's state. */
export const rules: Feature = {
  slots: {
    dialog: (_, { name }) =>
      name === rulesDialog && (
        <WithSituationScreens>{({ RulesDialog }) => <RulesDialog />}</WithSituationScreens>
      ),
  },
};
