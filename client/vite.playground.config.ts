import { defineConfig } from 'vite';
import { viteSingleFile } from 'vite-plugin-singlefile';
import page from './vite.config.js';

/**
 * Builds the playground and the editor separately from the main page. With `--mode file` it produces a single
 * HTML file that works when opened from disk, where a page cannot load other files.
 */
export default defineConfig(({ mode }) => ({
  ...page,
  publicDir: false,
  plugins: [...(page.plugins ?? []), ...(mode === 'file' ? [viteSingleFile(), withoutIcon] : [])],
  // Chromium cannot start a module worker in a page that was opened from disk.
  worker: { ...page.worker, format: 'iife' },
  build: {
    ...page.build,
    ...(mode === 'file' ? { outDir: 'dist/file', assetsInlineLimit: Number.POSITIVE_INFINITY } : {}),
    emptyOutDir: mode === 'file',
    assetsDir: 'playground',
    sourcemap: false,
    license: mode === 'file' ? false : { fileName: 'editor/licenses.md' },
    chunkSizeWarningLimit: 2_000,
    rolldownOptions: {
      input: { index: 'playground/index.html', ...(mode === 'file' ? {} : { editor: 'editor/index.html' }) },
    },
  },
}));

const withoutIcon = {
  name: 'without-icon',
  transformIndexHtml: (html: string) => html.replace(/\s*<link rel="icon"[^>]*>/, ''),
};
