import process from 'node:process';

const disabledFeatures = [
  // Chromium preloads the address bar's pop-ups in every window, which costs a second of CPU time per test.
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  // Chromium starts a spare renderer after every navigation, which the next test's context cannot use.
  'SpareRendererForSitePerProcess',
  // As root, Chromium lowers the scheduling priority of most pages, despite `--disable-renderer-backgrounding`. On a busy
  // machine, a page then falls up to a minute behind its node. In a class, each tab is in front on its own device.
  'PMProcessPriorityPolicy',
  // Chromium reads only the last `--disable-features`, so the rest repeats Playwright's. These contact other hosts.
  'AimEnabled',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PreconnectToSearch',
  // These interfere with automation.
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'PaintHolding',
  'TcpPortRandomizationWin',
  'ThirdPartyStoragePartitioning',
];

/** Chromium's command-line arguments in tests and benchmarks. */
export const chromiumArgs: readonly string[] = [
  // Chromium refuses to start its sandbox as root. Playwright always passes this flag, but Puppeteer does not.
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  '--disable-quic',
  '--disable-gpu',
  `--disable-features=${disabledFeatures.join(',')}`,
];
