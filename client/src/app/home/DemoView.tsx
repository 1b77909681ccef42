import type { Ref } from 'preact';
import { useMemo } from 'preact/hooks';
import { Button } from '../../ui/Button.js';
import { PauseIcon, PlayIcon } from '../../ui/icons.js';
import { Sentence } from '../../ui/Sentence.js';
import { topBarText } from '../../workbench/frame/text.js';
import { useHeadline } from '../../workbench/headline/choose-headline.js';
import { NodesPicture } from '../../workbench/picture/ClusterPicture.js';
import { demoText } from './text.js';
import './demo.css';

/** The size of the picture in figure units. It is the same in every window, so that the build can draw it. */
const canvas = { width: 360, height: 232 };

type Props = {
  readonly elementRef?: Ref<HTMLElement>;
  readonly isPaused: boolean;
  /** Whether a screen reader announces each new sentence. */
  readonly isAnnounced: boolean;
  readonly onTogglePause: () => void;
  /** Must be the same function in every render, or the picture is drawn again. */
  readonly onToggleNode: (node: string) => void;
};

/** The home page's cluster: one sentence, the nodes and an instruction. It shows the cluster of the enclosing stores. */
export function DemoView({ elementRef, isPaused, isAnnounced, onTogglePause, onToggleNode }: Props) {
  const text = demoText.value;
  const pauseLabel = topBarText.value[isPaused ? 'resume' : 'pause'];
  const picture = useMemo(
    () => (
      <NodesPicture
        fixedCanvas={canvas}
        listButtons={({ id, name, look }) =>
          look === 'crashed'
            ? []
            : [{ icon: 'close', label: demoText.value.close(name), onPress: () => onToggleNode(id) }]
        }
        onSelect={({ node }) => node !== undefined && onToggleNode(node)}
      />
    ),
    [onToggleNode],
  );
  return (
    <section ref={elementRef ?? null} class="demo" aria-label={text.title}>
      <p class="demo-sentence" aria-live={isAnnounced ? 'polite' : 'off'} aria-atomic="true">
        <DemoSentence />
      </p>
      <div class="demo-picture" style={{ aspectRatio: `${canvas.width} / ${canvas.height}` }}>
        {picture}
      </div>
      <p class="muted">{text.instruction}</p>
      <Button kind="quiet" label={pauseLabel} title={pauseLabel} onClick={onTogglePause}>
        {isPaused ? <PlayIcon /> : <PauseIcon />}
      </Button>
    </section>
  );
}

function DemoSentence() {
  return <Sentence text={useHeadline()?.text ?? ''} />;
}
