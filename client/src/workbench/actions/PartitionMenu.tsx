import { useState } from 'preact/hooks';
import { Button } from '../../ui/Button.js';
import { Submenu } from '../../ui/Menu.js';
import { partitionNodes } from '../inspector/node-actions.js';
import { useStores } from '../stores/index.js';
import { ActionButton } from './action.js';
import { actionText } from './action.text.js';

/** Lets the user choose one side of a partition. `nodes` are selected at first. */
export function PartitionMenu({ nodes }: { readonly nodes: readonly string[] }) {
  const { roster } = useStores();
  const text = actionText.value;
  const [side, setSide] = useState(nodes);
  const toggle = (id: string) =>
    setSide(side.includes(id) ? side.filter((each) => each !== id) : [...side, id]);
  return (
    <Submenu title={text.partitionNetwork}>
      <p class="hint">{text.chooseSide}</p>
      <fieldset class="buttons keeps-menu-open" aria-label={text.chooseSide}>
        {roster.nodes.value.map((id) => (
          <Button key={id} pressed={side.includes(id)} onClick={() => toggle(id)}>
            {roster.nameOf(id)}
          </Button>
        ))}
      </fieldset>
      <ActionButton action={partitionNodes(side)} />
    </Submenu>
  );
}
