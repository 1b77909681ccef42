import { signal } from '@preact/signals';
import type { RefObject } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { browserScheduler } from '../../net/index.js';
import { Button } from '../../ui/Button.js';
import { reducedMotion } from '../../ui/hooks/media-queries.js';
import { PauseIcon, PlayIcon } from '../../ui/icons.js';
import { ClusterScene } from '../../workbench/ClusterView.js';
import { topBarText } from '../../workbench/frame/text.js';
import { Headline } from '../../workbench/headline/Headline.js';
import { reducers } from '../../workbench/reducers.js';
import { createStores, StoresProvider, useCommands } from '../../workbench/stores/index.js';
import { startWarmUp } from '../connection/warm-up.js';
import { DemoCluster } from './demo-cluster.js';
import { demoText } from './text.js';
import './demo.css';

/**
 * A simulated Raft cluster whose nodes crash and restart when they are clicked. It runs only while it is on
 * screen. If the user prefers reduced motion, it waits for the first click.
 */
export function DemoPanel() {
  const commands = useCommands();
  const text = demoText.value;
  const [demo] = useState(() => new DemoCluster());
  const [stores] = useState(() =>
    createStores({ cluster: demo.displayed, room: null, connection: null }, signal(reducers)),
  );
  const [isPaused, setPaused] = useState(reducedMotion.peek());
  const ref = useRef<HTMLElement>(null);
  const isPlaying = useIsOnScreen(ref) && !isPaused;
  useEffect(() => (isPlaying ? demo.play(browserScheduler) : undefined), [isPlaying]);
  // The first download has no space for this, and the demo should load first anyway.
  useEffect(startWarmUp, []);
  const toggleNode = (node: string): void => {
    setPaused(false);
    commands.act(() => demo.toggleNode(node));
  };
  return (
    <StoresProvider stores={stores}>
      <section ref={ref} class="demo" aria-label={text.title}>
        <div class="demo-controls">
          <p>
            <span class="muted">{text.title}.</span> <strong>{text.instruction}</strong>
          </p>
          <Button kind="quiet" onClick={() => setPaused(!isPaused)}>
            {isPaused ? <PlayIcon /> : <PauseIcon />} {topBarText.value[isPaused ? 'resume' : 'pause']}
          </Button>
        </div>
        <Headline />
        <ClusterScene onSelect={({ node }) => node !== undefined && toggleNode(node)} />
      </section>
    </StoresProvider>
  );
}

/** Returns whether this tab is visible and any part of the element is scrolled into view. */
function useIsOnScreen(ref: RefObject<Element | null>): boolean {
  const [isOnScreen, setOnScreen] = useState(false);
  useEffect(() => {
    let isIntersecting = false;
    const update = (): void => setOnScreen(isIntersecting && !document.hidden);
    const observer = new IntersectionObserver((entries) => {
      isIntersecting = entries.at(-1)?.isIntersecting ?? false;
      update();
    });
    if (ref.current !== null) observer.observe(ref.current);
    document.addEventListener('visibilitychange', update);
    return () => {
      observer.disconnect();
      document.removeEventListener('visibilitychange', update);
    };
  }, [ref]);
  return isOnScreen;
}
