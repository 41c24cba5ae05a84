import { it } from 'vitest';
import { click, clickId, fill } from '../../../tooling/testing/page/actions.ts';
import { expectCount, expectId, expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { InProcessWorker } from '../../../tooling/testing/page/InProcessWorker.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { byId, byRole, bySelector } from '../../../tooling/testing/page/queries.ts';

const LECTURE = `id: own
title: Own
chapters:
  - title: One
    steps:
      - { id: run, kind: tour, text: Run it., do: [run: kubectl create configmap a] }
`;

/** Lets the worker answer, but leaves the page with the rows that it has, as on a slow machine. */
function dropFrames(): void {
  const worker = InProcessWorker.ofVisit!;
  const { onmessage } = worker;
  worker.onmessage = (event) => (event.data.type === 'frame' ? undefined : onmessage!(event));
}

async function presentDraft(): Promise<void> {
  await fill(byRole('textbox', 'Lesson file'), LECTURE);
  await clickId('editor/try');
  await expectCount(bySelector('[data-step="run.1"][aria-busy="false"]'), 1);
}

it("the preview returns after a lecture, even before the visitor's cluster is drawn", async () => {
  await openPage('/?lang=en&paused=1&lecture=none');
  await clickId('lecture/write');
  await presentDraft();
  dropFrames();
  await clickId('lecture/leave');
  await expectId('editor/slide').toBeInTheDocument();
});

it('the preview waits for a press while it could clear a terminal, but not after a lecture', async () => {
  const { kubarium } = await openPage('/?lang=en&paused=1&lecture=none');
  await kubarium.kubectl('create configmap mine');
  await kubarium.shown();
  await expectCount(byId('lectures/draft'), 0);
  await clickId('lecture/write');
  await expectCount(byId('preview/show'), 1);
  await presentDraft();
  await clickId('lecture/leave');
  await expectId('editor/slide').toHaveTextContent('Run it.');

  await click(byRole('button', 'Close'));
  await clickId('lectures/draft');
  await expectOne(byRole('textbox', 'Lesson file')).toHaveValue(LECTURE);
  await expectCount(byId('preview/show'), 1);
});
