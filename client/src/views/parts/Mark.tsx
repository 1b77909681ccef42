import type { MessageInfo } from '@quorate/shared/core';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { paintMark } from '../draw/marks.js';
import { messageTint, shapeOf } from '../protocols.js';
import { useScreen } from '../screen.js';
import { palette, reignColour, theme } from '../theme.js';

const box = { width: 30, height: 20 };

/**
 * Draws a message's marker from the ring diagram inline, for lists. Legend examples and messages without an
 * epoch use the text colour.
 */
export function Mark(props: { readonly info: MessageInfo; readonly isExample?: boolean }) {
  const { profile } = useScreen();
  const tint = props.isExample === true ? 0 : messageTint(profile, props.info);
  const ref = useRef<HTMLCanvasElement>(null);
  const { kind, reign, entries, answer } = props.info;
  const shown = theme.value;
  useLayoutEffect(() => {
    const context = ref.current?.getContext('2d') ?? null;
    if (context === null) return;
    const colours = palette();
    context.setTransform(2, 0, 0, 2, 0, 0);
    context.clearRect(0, 0, box.width, box.height);
    const ink = {
      colour: tint === 0 ? colours.muted : reignColour(colours, tint),
      back: colours.panel,
      on: tint === 0 ? colours.panel : colours.onReign,
    };
    const info: MessageInfo = {
      kind,
      reign,
      entries,
      summary: {},
      ...(answer === undefined ? {} : { answer }),
    };
    const shape = shapeOf(profile, kind);
    paintMark(
      context,
      info,
      shape,
      { at: { x: box.width / 2, y: box.height / 2 }, angle: 0, size: 7.5 },
      ink,
    );
  }, [kind, reign, tint, entries, answer, shown, profile]);
  return <canvas ref={ref} class="mark" width={box.width * 2} height={box.height * 2} />;
}
