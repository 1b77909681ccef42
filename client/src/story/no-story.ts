import type { Story } from './story.js';

/**
 * The narration of a run in which nothing has happened yet. It has its own module so that a page can use it
 * before the narration code has loaded.
 */
export const noStory: Story = {
  members: new Map(),
  cuts: new Map(),
  cut: [],
  waiting: new Map(),
  decided: new Map(),
  proposals: new Map(),
  votes: new Map(),
  leaseReads: new Map(),
  broadcasts: new Map(),
  moments: [],
};
