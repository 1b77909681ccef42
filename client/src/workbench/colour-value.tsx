import type { ComponentChildren } from 'preact';
import { getValueTone } from '../figure/value-tone.js';
import { getValueColour } from '../ui/theme.js';

/** Shows a value that a sentence quotes in the colour that it has in the logs. */
export function colourValue(value: string, content: ComponentChildren = value) {
  return <span style={{ color: getValueColour(getValueTone(value)) }}>{content}</span>;
}
