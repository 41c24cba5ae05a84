// Runs the page's components in Node. `articlesPlugin.ts` bundles this file and starts it in a thread.
import { parentPort, workerData } from 'node:worker_threads';
import { renderToStaticMarkup } from 'react-dom/server';
import { LANGUAGES } from '../../../app/base/i18n/languages.ts';
import { startI18n } from '../../../app/base/i18n/startI18n.ts';
import { plainTitle } from '../../../app/base/kit/plainTitle.ts';
import { handIn } from '../../../app/base/session/handedIn.ts';
import { StaticReaderPage } from '../../../app/page/frame/reader/StaticReaderPage.tsx';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import type { RenderedArticle } from './articleHtml.ts';

const articles: RenderedArticle[] = [];
// The other parts serve only clicks and effects.
handIn({ isBlock: false } as Parameters<typeof handIn>[0]);
for (const { id: language } of LANGUAGES) {
  window.location.search = `?lang=${language}`;
  await startI18n(language);
  for (const lecture of workerData as readonly Lecture[])
    articles.push({
      id: lecture.id,
      language,
      title: plainTitle(lecture.title),
      about: plainTitle(lecture.about ?? ''),
      markup: renderToStaticMarkup(<StaticReaderPage lecture={lecture} />),
    });
}
parentPort!.postMessage(articles);
