import { useStores } from '../../stores/index.js';
import { type Action, isActionAvailable } from './action.js';
import { shortcutText } from './text.js';
import './shortcuts.css';

/** The labels of the keys whose `KeyboardEvent.key` is not what is printed on them. */
const keyLabels: { readonly [key: string]: string } = {
  ' ': 'space',
  ArrowLeft: '←',
  ArrowRight: '→',
  Escape: 'Esc',
};

/** Lists the shortcuts of the actions that this page offers. */
export function ShortcutList(props: { readonly actions: readonly Action[] }) {
  const stores = useStores();
  return (
    <>
      <h2>{shortcutText.value.title}</h2>
      <dl class="keys">
        {props.actions.map((action) => {
          const { shortcut } = action;
          if (shortcut === undefined || !isActionAvailable(action, stores)) return null;
          const keys = shortcut.keys.map((key) => keyLabels[key] ?? key).join(' ');
          return (
            <div key={keys}>
              <dt>
                <kbd>{keys}</kbd>
              </dt>
              <dd>{shortcut.help?.() ?? action.label(stores)}</dd>
            </div>
          );
        })}
      </dl>
    </>
  );
}
