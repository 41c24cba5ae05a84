import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Finding } from '../../../protocol/problems.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import { useCausesHidden } from '../../base/stores/lessonStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import type { Hop } from '../../base/story/Hop.ts';
import type { How } from '../../views/scenes/how/howOf.ts';
import { howOf } from '../../views/scenes/how/howOf.ts';

/** Returns whether a Pod (`default/web`) has an owner that exists. */
function hasOwner(name: string): boolean {
  const { pods, objects } = readCluster();
  return [...pods.values()].some((p) => `${p.namespace}/${p.name}` === name && p.owner in objects);
}

/** Returns how the names of the Events begin whose Pod has a problem with a probe. */
function probeEvents(problems: readonly Finding[]): string | undefined {
  const problem = problems.find((p) => p.id === 'readiness-fails' || p.failedProbes);
  return problem?.pods[0]?.replace(/^Pod\/(.*)/, '$1.');
}

function Link({ how, name }: { readonly how: How; readonly name: string }) {
  const { t } = useTranslation('story');
  const [isMissing, setMissing] = useState(false);
  const isReplayable = useCluster((s) => Boolean(s.past) && !s.large);
  if (!isReplayable) return null;
  if (isMissing) return <span className="why">{t('showHow.none')}</span>;
  const load = async () => {
    const code = await fetchClicked(() => import('../../views/scenes/how/loadHow.ts'));
    const scene = await code?.loadHow(how);
    setMissing(code !== undefined && !scene);
    return scene;
  };
  return (
    <button
      type="button"
      className="btn show-how"
      data-id="button/show-how"
      onClick={() => director.scenes.open(load)}
    >
      {t(name)}
    </button>
  );
}

/** Opens the scene of the failures that an Event (`default/web.18a2`) counts. */
export function ProbeLink({ event }: { readonly event: string }) {
  return <Link key={event} how={{ kind: 'probe', event }} name="showHow.probe" />;
}

/** Opens the scene that explains the caption's hop, or after the story that of a probe that fails. */
export function HowLink({ hop }: { readonly hop: Hop | undefined }) {
  const hops = usePlayback((p) => p.story?.hops) ?? [];
  const isAtEnd = usePlayback((p) => p.lit >= hops.length);
  const isHidden = useCausesHidden();
  const isStory = useScene((s) => s.owner === 'story' || s.owner === 'lesson');
  const hasScene = useScene((s) => s.scene !== undefined);
  const event = useProblems(probeEvents);
  if (isHidden || hasScene) return null;
  const how = isStory && hop && howOf(hop, hops, hasOwner);
  if (how) return <Link key={hop.row} how={how} name="showHow" />;
  return event && (isAtEnd || !hop) && <ProbeLink event={event} />;
}
