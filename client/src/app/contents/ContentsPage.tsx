import { homeText } from '../../classroom/home/text.js';
import { formatRoute, isOfflineFile } from '../../ui/platform/routes.js';
import { PageHeader } from '../../workbench/frame/PageHeader.js';
import { TableOfContents } from './TableOfContents.js';
import { contentsText } from './text.js';
import './contents.css';

type Props = {
  /** Set if the URL names an unknown lesson or lab. */
  readonly unknownId: string | null;
  /** Whether the URL names a challenge or the homework checker of version 1. */
  readonly isChallengeLink: boolean;
};

/** The course's table of contents page. */
export function ContentsPage({ unknownId, isChallengeLink }: Props) {
  const text = contentsText.value;
  return (
    <>
      <PageHeader>
        {!isOfflineFile && (
          <a class="button quiet" href={formatRoute('home', {})}>
            <span aria-hidden="true">←</span> {text.home}
          </a>
        )}
      </PageHeader>
      <main class="home contents-page">
        {(unknownId !== null || isChallengeLink) && (
          <p class="panel contents-notice" role="alert">
            {unknownId === null ? text.challengesRemoved : text.notFound(unknownId)}
          </p>
        )}
        <h1>{homeText.value.title}</h1>
        <p class="intro">{text.intro}</p>
        {!isOfflineFile && (
          <p>
            <a href={`../${homeText.value.urls.docs}`}>{homeText.value.docs}</a>
          </p>
        )}
        <TableOfContents />
      </main>
    </>
  );
}
