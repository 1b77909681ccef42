import { Button } from '../../ui/Button.js';
import { Submenu } from '../../ui/Menu.js';
import { Notice } from '../../ui/Notice.js';
import { useStores } from '../../workbench/stores/index.js';
import { useFocusAfterRemount, usePlayground } from './context.js';
import { getBranchLabel } from './describe-action.js';
import { branchesText } from './text.js';

/** The submenu that shows another of the playground's branches (alternative histories of a simulation). */
export function BranchMenu() {
  const stores = useStores();
  const { rewind } = stores.cluster;
  if (rewind === null || rewind.branches.value.length < 2) return null;
  return (
    <Submenu title={branchesText.value.title}>
      {rewind.branches.value.map((branch) => (
        <Button
          key={branch.id}
          pressed={branch.isShown}
          onClick={() => stores.commands.act(() => rewind.show(branch.id))}
        >
          {getBranchLabel(stores, branch)}
        </Button>
      ))}
    </Submenu>
  );
}

/** Takes the focus and names the branch when another is shown, and warns if the run no longer fits in the URL. */
export function BranchNotices() {
  const stores = useStores();
  const playground = usePlayground();
  const ref = useFocusAfterRemount<HTMLParagraphElement>();
  const shown = stores.cluster.rewind?.branches.value.find(({ isShown }) => isShown);
  return (
    <>
      <p class="visually-hidden" tabIndex={-1} ref={ref}>
        {shown && getBranchLabel(stores, shown)}
      </p>
      {playground?.isTooLong.value && (
        <Notice>
          <p>{branchesText.value.tooLong}</p>
        </Notice>
      )}
    </>
  );
}
