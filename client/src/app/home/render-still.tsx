import { renderToString } from 'preact-render-to-string';
import { type LanguageCode, languageCodes, overrideLanguage } from '../../ui/text/language.js';
import { StoresProvider } from '../../workbench/stores/index.js';
import { DemoView } from './DemoView.js';
import { DemoCluster } from './demo-cluster.js';
import { HomePage } from './HomePage.js';

const ignore = (): void => undefined;

/** Returns the HTML of the home page in each language, with the demo's first frame. The build calls it in Node.js. */
export async function renderStillPages(): Promise<ReadonlyMap<LanguageCode, string>> {
  const pages = new Map<LanguageCode, string>();
  for (const code of languageCodes) {
    await overrideLanguage(code);
    const demo = (
      <div data-still>
        <StoresProvider stores={new DemoCluster().createStores()}>
          <DemoView isPaused={false} isAnnounced={false} onTogglePause={ignore} onToggleNode={ignore} />
        </StoresProvider>
      </div>
    );
    pages.set(code, renderToString(<HomePage onEnter={ignore} typedCode="" demo={demo} />));
  }
  return pages;
}
