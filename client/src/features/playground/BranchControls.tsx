import { useCluster, useCommands, useRoster } from '../../stores/index.js';
import { Tabs } from '../../ui/Tabs.js';
import { useFocusAfterRemount, usePlayground } from './context.js';
import { getBranchLabel } from './describe-action.js';
import { branchesText } from './text.js';
import './playground.css';

/**
 * Shows a tab for each of the playground's branches (alternative histories of a simulation), and a warning
 * if they no longer fit in the URL.
 */
export function BranchControls() {
  const cluster = useCluster();
  const roster = useRoster();
  const commands = useCommands();
  const text = branchesText.value;
  const playground = usePlayground();
  // Focus the container and not a tab, so that the space key still resumes the run.
  const ref = useFocusAfterRemount<HTMLDivElement>();
  const { rewind } = cluster;
  if (playground === null || rewind === null) return null;
  const branches = rewind.branches.value;
  return (
    <div class="branch-controls" tabIndex={-1} ref={ref}>
      {branches.length > 1 && (
        <Tabs
          label={text.title}
          of={branches.map((branch) => [String(branch.id), getBranchLabel({ cluster, roster }, branch)])}
          shown={String(branches.find(({ isShown }) => isShown)?.id)}
          show={(id) => commands.act(() => rewind.show(Number(id)))}
        />
      )}
      {playground.isTooLong.value && <p role="status">{text.tooLong}</p>}
    </div>
  );
}
