import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import type { ObjectChange } from '../../panels/editor/change/changeManifest.ts';
import { fixObject } from '../../panels/editor/change/fixObject.ts';
import { shellAdvice } from '../../panels/editor/diagnostics/advice.ts';
import { hasEnded, podsOf } from '../../panels/editor/diagnostics/podsOf.ts';
import { Button } from '../../base/kit/Button.tsx';
import { Mark } from '../../base/kit/Mark.tsx';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import { useEditor } from '../../base/stores/editorStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { Bubble } from './Bubble.tsx';
import type { Guide } from './Guide.ts';

interface LoopProps {
  readonly change: ObjectChange;
  readonly pods: readonly PodRow[];
  readonly onClose: () => void;
}

/** Shows the loop as a picture, with the Pod's restarts so far, and offers the fix. */
function Loop({ change, pods, onClose }: LoopProps) {
  const { t } = useTranslation('offers');
  const count = useCluster((c) => c.pods.get(pods[0]?.uid ?? '')?.restarts ?? 0);
  const fix = (): void => void fixObject(change, change.edits);
  return (
    <Bubble name={t('loop.name')} pods={pods} onClose={onClose}>
      <div className="restart-loop">
        <ol>
          <li>
            <Mark name="ready" size={22} /> {t('loop.starts')}
          </li>
          <li>
            <Mark name="completed" size={22} /> {t('loop.ends')}
          </li>
          <li>
            <Mark name="crashloop" size={22} /> {t('loop.waits')}
          </li>
        </ol>
        <b>{t('loop.restarts', { count })}</b>
        <p>{t('loop.why')}</p>
        <Button look="primary" size="multiline" data-id="offer/fix" onClick={fix}>
          {t('editor:fix.shell')}
        </Button>
      </div>
    </Bubble>
  );
}

/** Returns the guide for a single object whose shell ends at once, so that it restarts for ever. */
export function loopGuide(file: EditorFile): Guide | undefined {
  const [advice] = shellAdvice(file.text);
  if (!advice) return undefined;
  const ownPods = (): readonly PodRow[] => {
    const verdicts = useEditor.getState().verdicts[file.id] ?? [];
    return verdicts.length === 1 ? podsOf(verdicts, readCluster()) : [];
  };
  const params = { ...advice.params, name: advice.about! };
  return {
    busy: false,
    opensAt: ({ verb, num, params: { note } }) =>
      (String(note).startsWith('Completed') || (verb === 'CreateContainer' && num > 0)) &&
      ownPods().length > 0,
    // At other paces each restart would close the scene; the editor's note has the same fix.
    isDue: () => useView.getState().pace === 'story' && ownPods().some(hasEnded),
    scene(dismiss) {
      const pods = ownPods();
      return {
        kind: 'offers',
        beats: [
          { name: 'offers:loop.name', caption: 'offers:loop', params, ms: 0, result: 'failed' },
        ],
        OnMap: () => <Loop change={advice.change!} pods={pods} onClose={dismiss} />,
        staysWhile: (cluster) => pods.some((p) => cluster.pods.get(p.uid)),
      };
    },
  };
}
