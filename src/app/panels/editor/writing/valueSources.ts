import { pageClock } from '../../../base/kit/pageClock.ts';
import { session } from '../../../base/session/session.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { useTaskCompletion } from '../../../base/stores/lessonStore.ts';
import { can } from '../../../base/stores/permissions.ts';
import { isManifest } from '../../../../clients/kubectl/manifest/isManifest.ts';
import type { ValueSources } from './completeManifest.ts';

/** Suggestions wait this long for a busy worker, ms. Those from the files need no cluster. */
const WAIT_MS = 500;

/** Longer files are installers, which would take too long to read between two keys. */
const TEXT_MAX = 100_000;

function texts(): readonly string[] {
  const { files, active } = useEditor.getState();
  return files
    .filter((file) => file.id !== active && file.text.length <= TEXT_MAX && isManifest(file))
    .map(({ text }) => text);
}

const stored: ValueSources['stored'] = (kinds, namespace) =>
  new Promise((resolve) => {
    const cancel = pageClock.after(WAIT_MS, () => resolve([]));
    void session
      .order({ ask: 'objectsOfKinds', kinds, namespace })
      .then(resolve, () => resolve([]))
      .finally(cancel);
  });

/** Returns where completion finds values, unless a value could give away an answer. */
export function valueSources(): ValueSources | undefined {
  if (!can('suggestValues')) return undefined;
  const { images, kinds } = useTaskCompletion.getState();
  const skeletonKinds = can('suggestSkeletons') ? undefined : kinds;
  return { texts, stored, images, skeletonKinds, namespace: namespaceOf(useContextOf.getState()) };
}
