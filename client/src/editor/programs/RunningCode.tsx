import { customManifest } from '@quorate/shared/protocols/custom';
import { formatRoute } from '../../ui/platform/routes.js';
import { useStores } from '../../workbench/stores/index.js';
import { programsText } from './text.js';
import { useAssignments } from './use-assignments.js';
import './programs.css';

/** Names the assignment of a room's run. If this tab runs its own draft, it also links to the editor. */
export function RunningCode() {
  const { cluster, roster } = useStores();
  const text = programsText.value;
  const { options, voters } = cluster.status.value;
  const { assignment, source } = customManifest.parseOptions(options);
  const title = useAssignments().find(({ id }) => id === assignment)?.title;
  const runsOwnDraft = source === null && voters.some((id) => id === roster.self?.id);
  return (
    <div class="running-code">
      <p>
        <strong>{title}</strong>
        <span class="muted">
          {source !== null ? text.runsSame : runsOwnDraft ? text.restartToLoad : text.runsOwn}
        </span>
      </p>
      {runsOwnDraft && (
        <a class="button" href={formatRoute('editor', { assignment })} target="_blank" rel="noopener">
          {text.edit}
        </a>
      )}
    </div>
  );
}
