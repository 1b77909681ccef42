import { once } from 'node:events';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { build, type InlineConfig, type Plugin } from 'vite';

const entry = path.join(import.meta.dirname, 'src/app/home/render-still.tsx');

/**
 * Runs the bundled renderer, and resolves to its pages. A thread of its own keeps these globals, and the timers of the
 * cluster's stores, out of the build.
 */
async function runRenderer(code: string): Promise<ReadonlyMap<string, string>> {
  const script = `
    import { parentPort } from 'node:worker_threads';
    globalThis.location = new URL('http://localhost/');
    globalThis.matchMedia = () => ({ matches: false, addEventListener() {} });
    globalThis.requestAnimationFrame = () => 0;
    const { renderStillPages } = await import(${JSON.stringify(toModuleUrl(code, 'render-still.js'))});
    parentPort.postMessage(await renderStillPages());`;
  const worker = new Worker(toModuleUrl(script, 'worker.js'));
  try {
    const [pages] = await once(worker, 'message');
    return pages;
  } finally {
    await worker.terminate();
  }
}

/** Returns the URL of a module with this code. Without the name, each line of a stack trace would repeat the code. */
function toModuleUrl(code: string, name: string): URL {
  return new URL(
    `data:text/javascript;base64,${Buffer.from(`${code}\n//# sourceURL=${name}`).toString('base64')}`,
  );
}

/**
 * Bundles and runs `render-still.tsx`. Resolves to the home page's HTML in each language, and the styles of the
 * components that it has used.
 */
async function renderHome(config: InlineConfig) {
  const result = await build({
    ...config,
    configFile: false,
    root: import.meta.dirname,
    logLevel: 'warn',
    ssr: { noExternal: true, resolve: { conditions: config.resolve?.conditions ?? [] } },
    build: {
      ssr: entry,
      ssrEmitAssets: true,
      cssCodeSplit: false,
      cssMinify: true,
      cssTarget: config.build?.target ?? false,
      write: false,
      rolldownOptions: { checks: { bundlerTimings: false }, output: { codeSplitting: false } },
    },
  });
  if (!('output' in result)) throw new Error('The still home page must be one bundle.');
  const [{ code }, ...assets] = result.output;
  const styles = assets.flatMap((file) =>
    file.type === 'asset' && file.fileName.endsWith('.css') ? file.source : [],
  );
  return { pages: await runRenderer(code), css: styles.join('') };
}

/**
 * Puts the home page and its styles into `index.html` as templates. The script there shows one of them before any other
 * script has loaded. `config` says how to compile the client's sources.
 */
export function stillHome(config: InlineConfig): Plugin {
  return {
    name: 'still-home',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      async handler(html, { path: page }) {
        if (page !== '/index.html') return html;
        const { pages, css } = await renderHome(config);
        const templates = [...pages].map(([code, body]) => `<template id="home-${code}">${body}</template>`);
        return html.replace(
          '</head>',
          (end) => `<template id="still-styles"><style>${css}</style></template>${templates.join('')}${end}`,
        );
      },
    },
  };
}
