import { DecidedValues } from '../../../activities/lab/common/DecidedValues.js';
import type { RoundViewProps } from '../../../activities/lab/lab.js';
import { text, type ViewChangeFacts } from './text.js';

/** Draws every replica's committed commands, and labels the old and the new primary. */
export function Logs(props: RoundViewProps<ViewChangeFacts>) {
  const { oldPrimary, primary, view } = props.facts;
  const roles = { [oldPrimary]: text.value.primaryOf(0), [primary]: text.value.primaryOf(view) };
  return <DecidedValues {...props} players={props.players.slice(0, 4)} kind="committed" roles={roles} />;
}
