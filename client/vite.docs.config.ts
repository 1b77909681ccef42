import { defineConfig } from 'vite';
import page from './vite.config.js';

/**
 * Builds the script and stylesheet of the documentation, whose pages come from scripts/site. The script is not a
 * module, so that it applies the theme before the first paint.
 */
export default defineConfig({
  ...page,
  publicDir: false,
  // Only Vite's preload helper mentions import.meta, and it has nothing to preload here.
  define: { 'import.meta': '{}' },
  build: {
    ...page.build,
    sourcemap: false,
    cssCodeSplit: false,
    modulePreload: false,
    rolldownOptions: {
      input: 'docs/main.ts',
      output: { format: 'iife', entryFileNames: 'main.js', assetFileNames: '[name][extname]' },
    },
  },
});
