import { defineConfig } from 'vite';
import page from './vite.config.js';

/**
 * Builds the network check separately. In one build, the code that it shares with the main page would be
 * split into extra chunks and enlarge a phone's first load.
 */
export default defineConfig({
  ...page,
  publicDir: false,
  build: {
    ...page.build,
    emptyOutDir: false,
    assetsDir: 'check',
    sourcemap: false,
    // The main page's licence list already covers the network check and must not be overwritten.
    license: false,
    rolldownOptions: { input: 'check/index.html' },
  },
});
