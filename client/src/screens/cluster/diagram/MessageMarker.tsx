import type { MessageDisplayInfo } from '@quorate/shared/core';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { getMessageShape, messageColourIndex } from '../../../model/layout/diagram-style.js';
import { useCluster } from '../../../stores/index.js';
import { epochColour, getCurrentPalette, theme } from '../../../ui/theme.js';
import { paintMessageMarker } from '../../draw/marker-shapes.js';
import { getRunProtocol } from '../../run-protocol.js';
import '../../../ui/styles/diagram.css';

const box = { width: 30, height: 20 };

/**
 * An inline icon for a protocol message, with the same shape and colour as in the cluster diagram.
 * It has the text colour if it is a legend example or the message belongs to no epoch.
 */
export function MessageMarker(props: { readonly info: MessageDisplayInfo; readonly isExample?: boolean }) {
  const cluster = useCluster();
  const style = getRunProtocol(cluster).diagram;
  const tint = props.isExample === true ? 0 : messageColourIndex(style, props.info);
  const ref = useRef<HTMLCanvasElement>(null);
  const { kind, entries, answer } = props.info;
  const shown = theme.value;
  useLayoutEffect(() => {
    const context = ref.current?.getContext('2d') ?? null;
    if (context === null) return;
    const colours = getCurrentPalette();
    context.setTransform(2, 0, 0, 2, 0, 0);
    context.clearRect(0, 0, box.width, box.height);
    const ink = {
      colour: tint === 0 ? colours.muted : epochColour(colours, tint),
      back: colours.panel,
      on: tint === 0 ? colours.panel : colours.onEpoch,
    };
    const shape = getMessageShape(style, kind);
    paintMessageMarker(
      context,
      props.info,
      shape,
      { at: { x: box.width / 2, y: box.height / 2 }, angle: 0, size: 7.5 },
      ink,
    );
  }, [kind, tint, entries, answer, shown, style]);
  return <canvas ref={ref} class="mark" width={box.width * 2} height={box.height * 2} />;
}
