import { describeSelectedPanel } from '../../classroom/projector/ProjectedPanel.js';
import { Button } from '../../ui/Button.js';
import { openExportDialog } from '../../workbench/figure-export/ExportDialog.js';
import { figureExportText } from '../../workbench/figure-export/text.js';
import { getRunProtocolText } from '../../workbench/run-protocol.js';
import { useStores } from '../../workbench/stores/index.js';
import { usePlayground } from './context.js';
import { branchesText } from './text.js';

/** The button that exports the displayed instant of the playground's run, with the selected panel. */
export function ExportRunButton() {
  const stores = useStores();
  const playground = usePlayground();
  const { cluster } = stores;
  if (playground === null || !cluster.rewind?.branches.value.length) return null;
  const open = async (): Promise<void> => {
    const hash = playground.formatHash();
    if (hash === null) throw new Error(branchesText.value.replaying);
    const { protocol } = cluster.status.value;
    const { tabs, play = null } = playground.routeParams;
    const panel = describeSelectedPanel(stores)?.name ?? null;
    const params = { tabs, panel, play: protocol === 'custom' ? play : null };
    openExportDialog(stores, {
      title: getRunProtocolText(cluster).name,
      name: protocol ?? 'run',
      hash,
      params,
    });
  };
  return (
    <Button
      disabledReason={playground.isTooLong.value ? branchesText.value.tooLong : null}
      onClick={() => stores.commands.act(open)}
    >
      {figureExportText.value.title}…
    </Button>
  );
}
