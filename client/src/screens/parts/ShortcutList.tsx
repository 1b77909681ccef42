import { useViewStore } from '../../stores/index.js';
import { runStrings } from '../../strings/index.js';

/** The shortcuts that need a live room and are therefore hidden for a recording. */
const liveOnlyKeys: ReadonlySet<string> = new Set(['space', 'c', 'z', 'w', '1 2 3', 'g', 'q']);

/** Lists the keyboard shortcuts. */
export function ShortcutList() {
  const viewStore = useViewStore();
  const text = runStrings.value.overlay.keysHelp;
  const isRecording = viewStore.isFinished;
  const list = isRecording ? text.list.filter(([key = '']) => !liveOnlyKeys.has(key)) : text.list;
  return (
    <>
      <h2>{text.title}</h2>
      <dl class="keys">
        {list.map(([key = '', what = '']) => (
          <div key={key}>
            <dt>
              <kbd>{key}</kbd>
            </dt>
            <dd>{what}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
