import { rmSync } from 'node:fs';
import { mkdtemp, readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { repositoryRoot } from './root.js';

const contentTypes: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
};

/** A hostname that test browsers resolve to loopback. Like a LAN address, it is not a secure context. */
export const insecureHostname = 'classroom.test';
export const insecureHostnameArg = `--host-resolver-rules=MAP ${insecureHostname} 127.0.0.1`;

export type HarnessServer = {
  /** URL of the server as a secure context. */
  readonly url: string;
  /**
   * URL of the server as an insecure context. It works only in browsers launched with `insecureHostnameArg`.
   */
  readonly plainUrl: string;
  close(): Promise<void>;
};

/**
 * Builds the page in `e2e/pages/NAME` with the app's Vite configuration, and serves it on a free loopback
 * port.
 */
export async function serveHarness(name: string): Promise<HarnessServer> {
  const folder = await mkdtemp(path.join(tmpdir(), `quorate-${name}-`));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  // An interrupted test run never calls `close`.
  process.once('exit', remove);
  // Every test imports this module, and few need Vite.
  const { build } = await import('vite');
  await build({
    root: path.join(repositoryRoot, 'e2e', 'pages', name),
    configFile: path.join(repositoryRoot, 'client', 'vite.config.ts'),
    logLevel: 'warn',
    build: { outDir: folder, emptyOutDir: false, target: 'es2023' },
  });
  const server = await serveFolder(folder);
  return {
    ...server,
    close: async () => {
      await server.close();
      process.off('exit', remove);
      remove();
    },
  };
}

/** Starts a static file server for `folder` on a free loopback port. Like some hosts, it adds no trailing slashes. */
export async function serveFolder(folder: string): Promise<HarnessServer> {
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://localhost');
    const file = path.posix.normalize(path.extname(pathname) === '' ? `${pathname}/index.html` : pathname);
    readFile(path.join(folder, file)).then(
      (body) => response.writeHead(200, { 'content-type': contentTypes[path.extname(file)] ?? '' }).end(body),
      () => response.writeHead(404).end(),
    );
  });
  const port = await listen(server);
  return {
    url: `http://127.0.0.1:${port}/`,
    plainUrl: `http://${insecureHostname}:${port}/`,
    close: async () => {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

/** A Playwright or Puppeteer page. */
export type ScriptablePage = { evaluate(script: string): Promise<unknown> };

/** A function that calls a method of a page's `globalThis.harness` by name. */
export type HarnessCaller<Harness extends { readonly [name: string]: (...args: never) => unknown }> = <
  Name extends keyof Harness,
>(
  name: Name,
  ...args: Parameters<Harness[Name]>
) => Promise<Awaited<ReturnType<Harness[Name]>>>;

export function createHarnessCaller<Harness extends { readonly [name: string]: (...args: never) => unknown }>(
  page: ScriptablePage,
): HarnessCaller<Harness> {
  return <Name extends keyof Harness>(name: Name, ...args: Parameters<Harness[Name]>) =>
    page.evaluate(`harness.${String(name)}(...${JSON.stringify(args)})`) as Promise<
      Awaited<ReturnType<Harness[Name]>>
    >;
}

function listen(server: Server): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(0, '127.0.0.1', () => {
      const address = server.address();
      resolve(typeof address === 'object' && address !== null ? address.port : 0);
    });
  });
}
