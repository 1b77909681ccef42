import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import type { Stores } from '../../workbench/stores/index.js';

/** Returns the card that leads through a scripted run, or false while another run is shown. */
export type Guide = (stores: Stores) => JSX.Element | false;

/** The guide of the counterexample that this page has opened. Its code is loaded on demand. */
export const guide = signal<Guide | null>(null);
