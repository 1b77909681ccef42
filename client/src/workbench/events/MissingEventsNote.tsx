import { countMissingEvents } from '../../cluster/state/view-state/trace-counts.js';
import { deliveriesText } from '../../protocols/common/broadcast/text.js';
import { useViewStore } from '../stores/index.js';
import { traceGapsText } from './text.js';

/** Shows how many trace events never reached this page. Renders nothing if none are missing. */
export function MissingEventsNote() {
  const viewStore = useViewStore();
  const text = traceGapsText.value;
  const { events, reports } = countMissingEvents(viewStore.panels.value.tallies);
  // Hide the note for an earlier time, because the recording omits some events on purpose.
  if (viewStore.past.shown.value !== null || (events === 0 && reports === 0)) return null;
  return (
    <p class="missing-events" title={text.hint}>
      {events > 0 && text.events(events)}
      {events > 0 && reports > 0 && ' · '}
      {reports > 0 && <strong>{deliveriesText.value.incomplete}</strong>}
    </p>
  );
}
